package org.asyndgan.kafka.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import org.apache.avro.specific.SpecificRecord;
import org.asyndgan.kafka.Decoded;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.schemas.BatchMessage;
import org.asyndgan.schemas.CopyCheckField;
import org.asyndgan.schemas.DeadLetterMessage;
import org.asyndgan.schemas.FieldOfViewField;
import org.asyndgan.schemas.GradientField;
import org.asyndgan.schemas.GradientMessage;
import org.asyndgan.schemas.LabelsField;
import org.asyndgan.schemas.ManifestMessage;
import org.asyndgan.schemas.MaskMessage;
import org.asyndgan.schemas.MaskUseField;
import org.asyndgan.schemas.MedianField;
import org.asyndgan.schemas.NetworkMessage;
import org.asyndgan.schemas.ParticipationField;
import org.asyndgan.schemas.PatientCountField;
import org.asyndgan.schemas.RejectionField;
import org.asyndgan.schemas.RejectionKind;
import org.asyndgan.schemas.ReplyMessage;
import org.asyndgan.schemas.RunMessage;
import org.asyndgan.schemas.SampleMessage;
import org.asyndgan.schemas.ShareField;
import org.asyndgan.schemas.SiteScoreField;
import org.asyndgan.schemas.SliceField;
import org.asyndgan.schemas.TensorField;
import org.asyndgan.schemas.UpdateField;
import org.asyndgan.schemas.VersionField;
import org.junit.jupiter.api.Test;

/** Each case changes one field of a valid message. The run has one grey 16 x 16 image per batch, and 2 classes. */
class InvalidMessagesTest {

    private static final SiteId MERCY = new SiteId("mercy");
    private static final Topics TOPICS = new Topics("f", RunSettings.DEFAULT.with("image.size", 16));

    @Test
    void networksAndReplies() {
        int bytes = Float.BYTES * new RunNetworks(TOPICS.run()).uNet().parameterCount();
        var network = new Sample(
                TOPICS.networks(MERCY),
                new NetworkMessage(6, 0, false, 0, ByteBuffer.allocate(bytes), List.of(), false));
        var reply = new Sample(
                TOPICS.replies(MERCY),
                new ReplyMessage(
                        1,
                        0,
                        -1L,
                        new SiteScoreField(0.5, 0.5, false, List.of()),
                        new UpdateField(9, ByteBuffer.allocate(bytes)),
                        true,
                        false,
                        null));

        network.refuses("medians", List.of(new MedianField(0, 0, 1.0, 1)), "class 0 is out of range");
        network.refuses("medians", List.of(new MedianField(1, 8, 1.0, 1)), "channel 8 is out of range");
        network.refuses("medians", List.of(new MedianField(1, 0, Double.NaN, 1)), "must be finite");
        network.refuses("medians", List.of(new MedianField(1, 0, 1.0, 0)), "at least 1 case");
        network.refuses("round", 7, "no round 7");
        network.refuses("weights", ByteBuffer.allocate(bytes + 4), "bytes, not " + bytes);
        network.refuses("weights", ByteBuffer.allocate(bytes).putInt(8, -1), "not finite");
        reply.refuses("round", -1, "no round -1");
        reply.refuses("score.dice", Double.NaN, "must be in [0, 1]");
        reply.refuses("update.patients", 0, "at least 1");
        reply.refuses("update.weights", ByteBuffer.allocate(4), "have 4 bytes");
    }

    @Test
    void masks() {
        var mask = new Sample(
                TOPICS.masks(MERCY),
                new MaskMessage(
                        "m",
                        labels(),
                        new SliceField(7L, 0, 3.0),
                        List.of(1),
                        labels(),
                        new FieldOfViewField(8, 16, 80, 160),
                        true,
                        List.of(new PatientCountField(5, 4, 3)),
                        false));

        mask.refuses("unknown.size", 4, "the mask has size 4");
        mask.refuses("unknown.data", ByteBuffer.allocate(256).put(7, (byte) 2), "label 2 is out of range");
        mask.refuses("slice.index", -1, "out of range");
        mask.refuses("slice.spacing", Double.NaN, "out of range");
        mask.refuses("labels.size", 4000, "the mask has size 4000 and 2 classes, but the run requires 16 and 2");
        mask.refuses("labels.classes", 129, "the mask has size 16 and 129 classes, but the run requires 16 and 2");
        mask.refuses("labels.data", ByteBuffer.allocate(4), "there are 4 bytes for 256 elements");
        mask.refuses("labels.data", ByteBuffer.allocate(256).put(7, (byte) 2), "label 2 is out of range for 2 classes");
        mask.refuses(
                "labels.data", ByteBuffer.allocate(256).put(7, (byte) -1), "label 255 is out of range for 2 classes");
        for (String id : List.of(" ", "a\nb", "x".repeat(201))) {
            mask.refuses("id", id, "mask id is empty, not printable or longer than 200 characters");
        }
    }

    @Test
    void answers() {
        var gradient = new GradientField(new VersionField(1, 4L), tensor(1, 1, 16, 16), 1.0, 1.0, 0.0, 0L);
        var answer = new Sample(TOPICS.gradients(MERCY), new GradientMessage(2L, 5L, gradient, null));

        answer.refuses("sequence", -1L, "start at 0");
        answer.refuses("position", -1L, "position is -1, less than 0");
        answer.refuses("refusal", "is odd", "a gradient or a refusal");
        answer.refuses("gradient", null, "a gradient or a refusal");
        answer.refuses("gradient.generatedBy.epoch", 0, "epoch 0");
        answer.refuses("gradient.generatedBy.step", -1L, "step -1");
        answer.refuses("gradient.values.shape", List.of(1, 16, 16), "the tensor has 3 axes, not 4");
        answer.refuses(
                "gradient.values.shape",
                List.of(1, 1, 8, 32),
                "shape [1, 1, 8, 32], but the run requires [1, 1, 16, 16]");
        answer.refuses("gradient.values.data", ByteBuffer.allocate(257), "there are 257 bytes for 256 elements");
        answer.refuses("gradient.values.factors", List.of(), "there are 0 factors for 1 maps");
        for (double factor : new double[] {-1, Double.NaN, Math.nextUp((double) Float.MAX_VALUE / 127)}) {
            answer.refuses("gradient.values.factors", List.of(factor), "factor " + factor + " is out of range");
        }
        answer.refuses("gradient.discriminatorLoss", Double.NaN, "discriminatorLoss is NaN");
        answer.refuses("gradient.adversarialLoss", Double.POSITIVE_INFINITY, "adversarialLoss is Infinity");
    }

    @Test
    void batches() {
        var message = new BatchMessage(
                2L, new VersionField(1, 4L), List.of(new MaskUseField("m", 3, 0, 0)), tensor(1, 1, 16, 16), List.of());
        var batch = new Sample(TOPICS.synthetic(MERCY), message);

        batch.refuses("masks", List.of(), "but 0 masks");
        batch.refuses("masks", List.of(new MaskUseField("m", 8, 0, 0)), "Flip 8");
        batch.refuses("masks", List.of(new MaskUseField("m", 0, 0, -1)), "must start inside");
        batch.refuses("images.shape", Collections.nCopies(1000, 1), "the tensor has 1000 axes, not 4");
        batch.refuses("images.shape", Collections.nCopies(4, 65_536), "requires [1, 1, 16, 16]");
        batch.refuses("images.shape", List.of(-1, -1, 16, 16), "requires [1, 1, 16, 16]");
    }

    /** A draft batch has eight images, whatever the run's batch size. */
    @Test
    void draftBatches() {
        var message = new BatchMessage(
                2L,
                new VersionField(1, 4L),
                Collections.nCopies(8, new MaskUseField("m", 3, 0, 0)),
                draftTensor(),
                List.of(0, 1, 2, 3, 4, 5, 6, 11));
        var batch = new Sample(TOPICS.synthetic(MERCY), message);

        batch.refuses("noise", Collections.nCopies(8, 12), "Noise level 12 is out of range");
        batch.refuses("noise", Collections.nCopies(8, -1), "Noise level -1 is out of range");
        batch.refuses("noise", List.of(0), "1 noise levels for 8 masks");
        batch.refuses("noise", List.of(), "shape [8, 1, 16, 16], but the run requires [1, 1, 16, 16]");
        batch.refuses("images", tensor(1, 1, 16, 16), "shape [1, 1, 16, 16], but the run requires [8, 1, 16, 16]");
        batch.refuses("images.shape", List.of(8, 1, 8, 32), "requires [8, 1, 16, 16]");
        batch.refuses("images.data", ByteBuffer.allocate(256), "there are 256 bytes for 2048 elements");
    }

    @Test
    void answersToDraftBatches() {
        var gradient = new GradientField(new VersionField(1, 4L), draftTensor(), null, 0.0, 0.0, 0L);
        var answer = new Sample(TOPICS.gradients(MERCY), new GradientMessage(2L, 5L, gradient, null));

        answer.refuses("gradient.values.shape", List.of(8, 1, 8, 32), "shape [8, 1, 8, 32]");
        answer.refuses("gradient.values.shape", List.of(4, 2, 16, 16), "shape [4, 2, 16, 16]");
        answer.refuses("gradient.values.data", ByteBuffer.allocate(256), "there are 256 bytes for 2048 elements");
        answer.refuses("gradient.values.factors", List.of(1.0), "there are 1 factors for 8 maps");
        answer.refuses("gradient.values.factors", Collections.nCopies(8, Double.NaN), "factor NaN is out of range");
    }

    @Test
    void manifests() {
        var manifest = new Sample(
                TOPICS.sites(MERCY),
                new ManifestMessage("s", ParticipationField.JOINED, "", 1, 1, CopyCheckField.OFF, false, 0, 0));

        manifest.refuses("images", 0, "claims 0 images");
        manifest.refuses("images", Integer.MAX_VALUE, "claims 2147483647 images and 1 masks");
        manifest.refuses("keptSteps", -1, "keptSteps");
        manifest.refuses("session", "s".repeat(201), "longer than 200 characters");
    }

    @Test
    void samples() {
        var sample = new Sample(
                TOPICS.samples(),
                new SampleMessage(
                        new VersionField(1, 0L),
                        "s",
                        0,
                        4,
                        0,
                        labels(),
                        tensor(1, 16, 16),
                        1L,
                        List.of(new ShareField(1.0, 1.0, 1.0, 1.0)),
                        0,
                        List.of(),
                        0,
                        0,
                        List.of(),
                        0,
                        List.of(),
                        false,
                        new FieldOfViewField(8, 16, 80, 160),
                        "mercy"));

        sample.refuses("fieldOfView.width", 17, "exceeds its mask");
        sample.refuses("fieldOfView.sourceHeight", 0, "out of range");
        sample.refuses("image.shape", List.of(1, 8, 32), "requires [1, 16, 16]");
        sample.refuses("index", 4, "Sample 4 is out of range for data set size 4");
        sample.refuses("shares", List.of(), "0 sites");
        sample.refuses("shares", List.of(new ShareField(1.0, Double.NaN, Double.NaN, 1.0)), "outside [0, 1]");
    }

    @Test
    void deadLettersOfASite() {
        var letter = new Sample(
                TOPICS.dead(MERCY),
                new DeadLetterMessage("t", 1L, "mercy", new RejectionField(RejectionKind.REFUSED, "is odd")));

        letter.refuses("site", "st-mary", "must concern that site");
        letter.refuses("site", null, "must concern that site");
        letter.refuses("site", "../\n" + "x".repeat(1000), "../?xxx");
    }

    @Test
    void runFiles() {
        var run = new Sample(Topics.runs("f"), new RunMessage(TOPICS.run().toJson(), false));

        run.refuses("settings", "{\"sendRealScores\":true}", "sendRealScores");
        run.refuses("settings", "{\"name\":\"older\"}", "damaged");
        run.refuses("settings", "{\"format\":99}", "newer release");
        for (String json : List.of("<html>", "null", "[]", "{\"image\":null}", "{\"name\":\"../x\"}")) {
            run.refuses("settings", json, "is invalid: ");
        }
    }

    private static LabelsField labels() {
        return new LabelsField(16, 2, ByteBuffer.allocate(256));
    }

    private static TensorField tensor(Integer... shape) {
        return new TensorField(List.of(shape), List.of(1.0), ByteBuffer.allocate(256));
    }

    private static TensorField draftTensor() {
        return new TensorField(List.of(8, 1, 16, 16), Collections.nCopies(8, 1.0), ByteBuffer.allocate(8 * 256));
    }

    private record Sample(Topic<?> topic, SpecificRecord message) {

        void refuses(String path, Object value, String reason) {
            Object before = replace(message, path, value);
            assertThat(topic.decode(message))
                    .as("%s = %s", path, value)
                    .isInstanceOfSatisfying(
                            Decoded.Refused.class,
                            refused -> assertThat(refused.reason())
                                    .contains(reason)
                                    .hasSizeLessThan(301));
            replace(message, path, before);
            assertThat(topic.decode(message)).isInstanceOf(Decoded.Valid.class);
        }

        private static Object replace(SpecificRecord record, String path, Object value) {
            String[] parts = path.split("\\.", 2);
            int field = record.getSchema().getField(parts[0]).pos();
            Object before = record.get(field);
            if (parts.length == 2) {
                return replace((SpecificRecord) before, parts[1], value);
            }
            record.put(field, value);
            return before;
        }
    }
}
