package org.asyndgan.kafka.codec;

import java.util.Optional;
import java.util.Set;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SlicePosition;
import org.asyndgan.schemas.MaskMessage;
import org.asyndgan.schemas.SliceField;

record MaskCodec(PixelCodec pixels, int patchSize, SiteId site) implements Codec<SharedMask, MaskMessage> {

    @Override
    public MaskMessage encode(SharedMask mask) {
        SliceField slice = mask.slice()
                .map(at -> new SliceField(at.volume(), at.index(), at.spacing()))
                .orElse(null);
        return new MaskMessage(
                mask.id(),
                PixelCodec.encode(mask.labels()),
                mask.patch().top(),
                mask.patch().left(),
                slice,
                mask.incomplete().stream().sorted().toList());
    }

    @Override
    public SharedMask decode(MaskMessage message) {
        Crop patch = new Crop(message.getPatchTop(), message.getPatchLeft(), patchSize);
        Fields.require(
                Math.max(patch.top(), patch.left()) <= pixels.size() - patchSize,
                "the patch at row %d, column %d is outside the mask",
                patch.top(),
                patch.left());
        return new SharedMask(
                site,
                Fields.name("mask id", message.getId()),
                pixels.labels(message.getLabels()),
                patch,
                Optional.ofNullable(message.getSlice())
                        .map(at -> new SlicePosition(at.getVolume(), at.getIndex(), at.getSpacing())),
                Set.copyOf(message.getIncomplete()));
    }

    @Override
    public String key(SharedMask mask) {
        return mask.id();
    }

    @Override
    public long payloadBytes() {
        return pixels.maskBytes();
    }
}
