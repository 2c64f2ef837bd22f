package org.asyndgan.kafka.codec;

import java.util.Optional;
import org.asyndgan.imaging.mask.MaskComparison;
import org.asyndgan.protocol.SampleOrigin;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SyntheticSample;
import org.asyndgan.protocol.Withdrawal;
import org.asyndgan.schemas.MaskComparisonField;
import org.asyndgan.schemas.SampleMessage;
import org.asyndgan.schemas.ShapeField;
import org.asyndgan.schemas.WithdrawalField;

record SampleCodec(PixelCodec pixels, int classesWithBody) implements Codec<SyntheticSample, SampleMessage> {

    /** Room for the shares and withdrawals of 10,000 sites. */
    private static final int MAX_SHARES_BYTES = 10_000 * 6 * Double.BYTES;

    @Override
    public SampleMessage encode(SyntheticSample sample) {
        SampleOrigin origin = sample.origin();
        return new SampleMessage(
                Fields.encode(sample.generatedBy()),
                sample.id(),
                sample.index(),
                sample.count(),
                sample.slice(),
                PixelCodec.encode(sample.labels()),
                PixelCodec.encode(sample.image()),
                origin.seed(),
                origin.shares().stream().map(Fields::encode).toList(),
                origin.denoisers(),
                origin.unlearntClasses(),
                origin.sitesWithoutAlarm(),
                origin.sitesWithAlarm(),
                origin.withdrawals().stream()
                        .map(site -> new WithdrawalField(site.step(), site.isCopyAlarm()))
                        .toList(),
                origin.revision(),
                origin.masks().rows().stream()
                        .map(row -> new MaskComparisonField(
                                row.classIndex(),
                                encodeShape(row.real()),
                                encodeShape(row.generated()),
                                row.isOrgan(),
                                row.score()))
                        .toList(),
                origin.masks().areCombined(),
                PixelCodec.encode(sample.fieldOfView()),
                sample.style().map(SiteId::slug).orElse(null));
    }

    private static ShapeField encodeShape(MaskComparison.Summary shape) {
        return new ShapeField(shape.present(), shape.pieces(), shape.size(), shape.thickness());
    }

    private MaskComparison.Row decodeRow(MaskComparisonField row) {
        int k = row.getClassIndex();
        Fields.require(k >= 0 && k < classesWithBody, "class %d is out of range", k);
        return new MaskComparison.Row(
                k, decodeShape(row.getReal()), decodeShape(row.getGenerated()), row.getOrgan(), row.getScore());
    }

    private static MaskComparison.Summary decodeShape(ShapeField shape) {
        return new MaskComparison.Summary(shape.getPresent(), shape.getPieces(), shape.getSize(), shape.getThickness());
    }

    @Override
    public SyntheticSample decode(SampleMessage message) {
        SampleOrigin origin = new SampleOrigin(
                message.getSeed(),
                message.getShares().stream().map(Fields::decode).toList(),
                message.getSitesWithoutAlarm(),
                message.getSitesWithAlarm(),
                message.getWithdrawals().stream()
                        .map(site -> new Withdrawal(Fields.atLeast(0, "step", site.getStep()), site.getCopyAlarm()))
                        .toList(),
                (int) Fields.atLeast(0, "revision", message.getRevision()),
                new MaskComparison(
                        message.getMasks().stream().map(this::decodeRow).toList(), message.getCombinedMasks()),
                message.getDenoisers(),
                message.getUnlearntClasses());
        return new SyntheticSample(
                Fields.decode(message.getGeneratedBy()),
                Fields.name("sample id", message.getId()),
                message.getIndex(),
                message.getCount(),
                message.getSlice(),
                pixels.labels(message.getLabels()),
                pixels.image(message.getImage()),
                origin,
                pixels.fieldOfView(message.getFieldOfView()),
                Optional.ofNullable(message.getStyle()).map(SiteId::new));
    }

    @Override
    public String key(SyntheticSample sample) {
        return sample.id();
    }

    @Override
    public long payloadBytes() {
        return pixels.maskBytes() + pixels.imageBytes() + MAX_SHARES_BYTES;
    }
}
