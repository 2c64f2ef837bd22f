package org.asyndgan.kafka.codec;

import java.util.OptionalDouble;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.SiteAnswer;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteRefusal;
import org.asyndgan.protocol.SiteReport;
import org.asyndgan.schemas.GradientField;
import org.asyndgan.schemas.GradientMessage;

record AnswerCodec(PixelCodec patches, PixelCodec drafts, SiteId site)
        implements Codec<PositionedAnswer, GradientMessage> {

    @Override
    public GradientMessage encode(PositionedAnswer positioned) {
        long sequence = positioned.answer().batch().sequence();
        return switch (positioned.answer()) {
            case SiteCorrection gradient -> new GradientMessage(sequence, positioned.position(), field(gradient), null);
            case SiteRefusal refusal -> new GradientMessage(sequence, positioned.position(), null, refusal.reason());
        };
    }

    @Override
    public PositionedAnswer decode(GradientMessage message) {
        BatchId batch = new BatchId(site, message.getSequence());
        GradientField gradient = message.getGradient();
        Fields.require(
                (gradient == null) != (message.getRefusal() == null), "an answer must be a gradient or a refusal");
        SiteAnswer answer = gradient == null
                ? new SiteRefusal(batch, Fields.line(message.getRefusal()))
                : new SiteCorrection(
                        batch,
                        Fields.decode(gradient.getGeneratedBy()),
                        (drafts.matches(gradient.getValues()) ? drafts : patches).gradient(gradient.getValues()),
                        report(gradient));
        return new PositionedAnswer(answer, Fields.atLeast(0, "position", message.getPosition()));
    }

    @Override
    public String key(PositionedAnswer positioned) {
        return positioned.answer().batch().toString();
    }

    @Override
    public long payloadBytes() {
        long factors = (long) patches.channels() * Double.BYTES;
        return Math.max(patches.batchBytes(factors), drafts.batchBytes(factors));
    }

    private static GradientField field(SiteCorrection gradient) {
        SiteReport report = gradient.report();
        return new GradientField(
                Fields.encode(gradient.generatedBy()),
                PixelCodec.encode(gradient),
                report.discriminatorLoss().isPresent()
                        ? report.discriminatorLoss().getAsDouble()
                        : null,
                report.adversarialLoss(),
                // The released schemas have no defaults for these two fields, so they cannot be removed.
                /* fakeScore= */ 0.0,
                /* discriminatorSteps= */ 0L);
    }

    private static SiteReport report(GradientField gradient) {
        Double loss = gradient.getDiscriminatorLoss();
        return new SiteReport(
                loss == null ? OptionalDouble.empty() : OptionalDouble.of(Fields.finite("discriminatorLoss", loss)),
                Fields.finite("adversarialLoss", gradient.getAdversarialLoss()));
    }
}
