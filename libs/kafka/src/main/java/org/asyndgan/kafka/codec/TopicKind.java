package org.asyndgan.kafka.codec;

import java.util.Locale;
import org.apache.avro.Schema;
import org.asyndgan.schemas.BatchMessage;
import org.asyndgan.schemas.DeadLetterMessage;
import org.asyndgan.schemas.FoldMessage;
import org.asyndgan.schemas.GradientMessage;
import org.asyndgan.schemas.ManifestMessage;
import org.asyndgan.schemas.MaskMessage;
import org.asyndgan.schemas.NetworkMessage;
import org.asyndgan.schemas.ReplyMessage;
import org.asyndgan.schemas.RevocationMessage;
import org.asyndgan.schemas.RunMessage;
import org.asyndgan.schemas.SampleMessage;

/** A kind of topic: the second part of its name, its message type and its retention. */
public enum TopicKind {
    /** Generator to all: the settings of each run, and whether it has finished. */
    RUNS(RunMessage.getClassSchema(), Retention.LATEST),
    /** Operator to generator and trainer: revoked sites. */
    REVOKED(RevocationMessage.getClassSchema(), Retention.LATEST),
    /** Site to generator: manifests with the site's participation state. */
    SITES(ManifestMessage.getClassSchema(), Retention.LATEST),
    /** Site to generator: masks to generate images from. */
    MASKS(MaskMessage.getClassSchema(), Retention.ALL),
    /** Generator to site: batches to answer. */
    SYNTHETIC(BatchMessage.getClassSchema(), Retention.RECENT),
    /** Site to generator: gradients and refusals. */
    GRADIENTS(GradientMessage.getClassSchema(), Retention.RECENT),
    /** Generator to itself, the trainer and auditors: the decisions of each step. */
    JOURNAL(FoldMessage.getClassSchema(), Retention.ALL),
    /** Generator to trainer: the synthetic data set. */
    SAMPLES(SampleMessage.getClassSchema(), Retention.ALL),
    /** Trainer to site: the U-Net of each round. */
    NETWORKS(NetworkMessage.getClassSchema(), Retention.ALL),
    /** Site to trainer: scores and, if its staff agree, fine-tuned weights. */
    REPLIES(ReplyMessage.getClassSchema(), Retention.ALL),
    /** Generator and sites to operators: rejected records. */
    DEAD(DeadLetterMessage.getClassSchema(), Retention.RECENT);

    @SuppressWarnings("ImmutableEnumChecker") // The schema of a generated class is never modified.
    private final Schema schema;

    private final Retention retention;

    TopicKind(Schema schema, Retention retention) {
        this.schema = schema;
        this.retention = retention;
    }

    public Schema schema() {
        return schema;
    }

    /** The registry's subject: the full name of the message, as in Confluent's {@code RecordNameStrategy}. */
    public String subject() {
        return schema.getFullName();
    }

    public Retention retention() {
        return retention;
    }

    /** Returns {@code F.kind}: the full name of {@link #RUNS} and {@link #REVOKED}, and the prefix of all others. */
    public String stem(String federation) {
        return federation + "." + name().toLowerCase(Locale.ROOT);
    }

    /** Which records a topic keeps. */
    public enum Retention {
        /** All records, until the operator deletes the topic. */
        ALL,
        /** The latest record of each key. */
        LATEST,
        /** Records within the brokers' default retention, which is 7 days unless configured otherwise. */
        RECENT
    }
}
