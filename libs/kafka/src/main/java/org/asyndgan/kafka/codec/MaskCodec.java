package org.asyndgan.kafka.codec;

import java.util.Optional;
import java.util.Set;
import org.asyndgan.protocol.PatientCount;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SlicePosition;
import org.asyndgan.schemas.MaskMessage;
import org.asyndgan.schemas.PatientCountField;
import org.asyndgan.schemas.SliceField;

record MaskCodec(PixelCodec pixels, SiteId site) implements Codec<SharedMask, MaskMessage> {

    @Override
    public MaskMessage encode(SharedMask mask) {
        SliceField slice = mask.slice()
                .map(at -> new SliceField(at.volume(), at.index(), at.spacing()))
                .orElse(null);
        return new MaskMessage(
                mask.id(),
                PixelCodec.encode(mask.labels()),
                slice,
                mask.incomplete().stream().sorted().toList(),
                mask.unknown().map(PixelCodec::encode).orElse(null),
                PixelCodec.encode(mask.fieldOfView()),
                mask.isCommonSize(),
                mask.patients().stream()
                        .map(count -> new PatientCountField(count.shown(), count.annotated(), count.complete()))
                        .toList(),
                mask.isGreySite());
    }

    @Override
    public SharedMask decode(MaskMessage message) {
        var binary = new PixelCodec(pixels.batchSize(), pixels.channels(), pixels.size(), 2);
        return new SharedMask(
                site,
                Fields.name("mask id", message.getId()),
                pixels.labels(message.getLabels()),
                Optional.ofNullable(message.getSlice())
                        .map(at -> new SlicePosition(at.getVolume(), at.getIndex(), at.getSpacing())),
                Set.copyOf(message.getIncomplete()),
                Optional.ofNullable(message.getUnknown()).map(binary::labels),
                pixels.fieldOfView(message.getFieldOfView()),
                message.getCommonSize(),
                message.getPatients().stream()
                        .map(count -> new PatientCount(count.getShown(), count.getAnnotated(), count.getComplete()))
                        .toList(),
                message.getGreySite());
    }

    @Override
    public String key(SharedMask mask) {
        return mask.id();
    }

    @Override
    public long payloadBytes() {
        // The labels, and the unknown pixels.
        return 2 * pixels.maskBytes();
    }
}
