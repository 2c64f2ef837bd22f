package org.asyndgan.transport.codec;

import org.asyndgan.core.protocol.SharedMask;
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.schemas.MaskMessage;

record MaskCodec(PixelCodec pixels, SiteId site) implements Codec<SharedMask, MaskMessage> {

    @Override
    public MaskMessage encode(SharedMask mask) {
        return new MaskMessage(mask.id(), PixelCodec.encode(mask.labels()));
    }

    @Override
    public SharedMask decode(MaskMessage message) {
        return new SharedMask(site, Fields.name("mask id", message.getId()), pixels.labels(message.getLabels()));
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
