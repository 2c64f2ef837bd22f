package org.asyndgan.kafka.codec;

import org.asyndgan.protocol.Preview;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.schemas.PreviewMessage;

record PreviewCodec(PixelCodec pixels) implements Codec<Preview, PreviewMessage> {

    @Override
    public PreviewMessage encode(Preview preview) {
        return new PreviewMessage(
                Fields.encode(preview.generatedBy()),
                preview.probe(),
                preview.site().slug(),
                PixelCodec.encode(preview.labels()),
                PixelCodec.encode(preview.image()));
    }

    @Override
    public Preview decode(PreviewMessage message) {
        return new Preview(
                Fields.decode(message.getGeneratedBy()),
                message.getProbe(),
                new SiteId(message.getSite()),
                pixels.labels(message.getLabels()),
                pixels.image(message.getImage()));
    }

    @Override
    public String key(Preview preview) {
        return preview.key();
    }

    @Override
    public long payloadBytes() {
        return pixels.maskBytes() + pixels.imageBytes();
    }
}
