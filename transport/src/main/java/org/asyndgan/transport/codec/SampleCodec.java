package org.asyndgan.transport.codec;

import org.asyndgan.core.protocol.SampleOrigin;
import org.asyndgan.core.protocol.SyntheticSample;
import org.asyndgan.schemas.SampleMessage;

record SampleCodec(PixelCodec pixels) implements Codec<SyntheticSample, SampleMessage> {

    @Override
    public SampleMessage encode(SyntheticSample sample) {
        SampleOrigin origin = sample.origin();
        return new SampleMessage(
                Fields.encode(sample.drawnBy()),
                sample.id(),
                sample.index(),
                sample.count(),
                PixelCodec.encode(sample.labels()),
                PixelCodec.encode(sample.image()),
                origin.seed(),
                origin.sites(),
                origin.morphed(),
                Fields.encode(origin.privacy()));
    }

    @Override
    public SyntheticSample decode(SampleMessage message) {
        SampleOrigin origin = new SampleOrigin(
                message.getSeed(), message.getSites(), message.getMorphed(), Fields.decode(message.getPrivacy()));
        return new SyntheticSample(
                Fields.decode(message.getDrawnBy()),
                Fields.name("sample id", message.getId()),
                message.getIndex(),
                message.getCount(),
                pixels.labels(message.getLabels()),
                pixels.image(message.getImage()),
                origin);
    }

    @Override
    public String key(SyntheticSample sample) {
        return sample.id();
    }

    @Override
    public long payloadBytes() {
        return pixels.maskBytes() + pixels.imageBytes();
    }
}
