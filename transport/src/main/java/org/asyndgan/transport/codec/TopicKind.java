package org.asyndgan.transport.codec;

import java.util.Locale;
import org.apache.avro.Schema;
import org.asyndgan.schemas.BatchMessage;
import org.asyndgan.schemas.DeadLetterMessage;
import org.asyndgan.schemas.EventMessage;
import org.asyndgan.schemas.FoldMessage;
import org.asyndgan.schemas.GradientMessage;
import org.asyndgan.schemas.ManifestMessage;
import org.asyndgan.schemas.MaskMessage;
import org.asyndgan.schemas.PreviewMessage;
import org.asyndgan.schemas.RevocationMessage;
import org.asyndgan.schemas.RunMessage;
import org.asyndgan.schemas.SampleMessage;

/** A kind of topic: the second part of its name, its message, and how long its records stay. */
public enum TopicKind {
    /** Generator to all: the settings of each run, and whether it has finished. */
    RUNS(RunMessage.getClassSchema(), Retention.LATEST),
    /** Operator to generator: sites that are shut out. */
    REVOKED(RevocationMessage.getClassSchema(), Retention.LATEST),
    /** Site to generator: that it takes part. */
    SITES(ManifestMessage.getClassSchema(), Retention.LATEST),
    /** Site to generator: masks to draw from. */
    MASKS(MaskMessage.getClassSchema(), Retention.ALL),
    /** Generator to site: batches to answer. */
    SYNTHETIC(BatchMessage.getClassSchema(), Retention.RECENT),
    /** Site to generator: gradients and refusals. */
    GRADIENTS(GradientMessage.getClassSchema(), Retention.RECENT),
    /** Generator to itself, the live page and auditors: the decisions of each step. */
    JOURNAL(FoldMessage.getClassSchema(), Retention.ALL),
    /** Generator to trainer: the released pairs. */
    SAMPLES(SampleMessage.getClassSchema(), Retention.ALL),
    /** Generator to the live page: images of a few fixed masks. */
    PREVIEWS(PreviewMessage.getClassSchema(), Retention.RECENT),
    /** All to the live page. */
    EVENTS(EventMessage.getClassSchema(), Retention.RECENT),
    /** Generator and sites to people: records that were refused. */
    DEAD(DeadLetterMessage.getClassSchema(), Retention.RECENT);

    @SuppressWarnings("ImmutableEnumChecker") // Nobody changes the schema of a generated class.
    private final Schema schema;

    private final Retention retention;

    TopicKind(Schema schema, Retention retention) {
        this.schema = schema;
        this.retention = retention;
    }

    public Schema schema() {
        return schema;
    }

    /** The registry's subject: the full name of the message, as by Confluent's {@code RecordNameStrategy}. */
    public String subject() {
        return schema.getFullName();
    }

    public Retention retention() {
        return retention;
    }

    /** {@code F.kind}: the whole name of {@link #RUNS} and {@link #REVOKED}, the beginning of all others. */
    public String stem(String federation) {
        return federation + "." + name().toLowerCase(Locale.ROOT);
    }

    /** Which records a topic keeps. */
    public enum Retention {
        /** All, until the operator deletes the topic. */
        ALL,
        /** The latest of each key. */
        LATEST,
        /** Those within the brokers' default retention, 7 days unless the operator has set another. */
        RECENT
    }
}
