package org.asyndgan.kafka.codec;

import java.util.List;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.NoiseLevel;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.schemas.BatchMessage;
import org.asyndgan.schemas.MaskUseField;

record BatchCodec(PixelCodec patches, PixelCodec drafts, SiteId site) implements Codec<SyntheticBatch, BatchMessage> {

    /** Upper bound per mask, since sites choose the ids: 3 bytes per character, plus the length, the flip and the position. */
    private static final int MASK_USE_BYTES = 3 * Fields.MAX_NAME + 7;

    @Override
    public BatchMessage encode(SyntheticBatch batch) {
        List<MaskUseField> masks = batch.masks().stream()
                .map(use -> new MaskUseField(use.mask(), use.flip(), use.top(), use.left()))
                .toList();
        return new BatchMessage(
                batch.id().sequence(),
                Fields.encode(batch.generatedBy()),
                masks,
                PixelCodec.encode(batch.images()),
                batch.noise().stream().map(NoiseLevel::index).toList());
    }

    @Override
    public SyntheticBatch decode(BatchMessage message) {
        List<MaskUse> masks = message.getMasks().stream()
                .map(use ->
                        new MaskUse(Fields.name("mask id", use.getMask()), use.getFlip(), use.getTop(), use.getLeft()))
                .toList();
        return new SyntheticBatch(
                new BatchId(site, message.getSequence()),
                Fields.decode(message.getGeneratedBy()),
                masks,
                (message.getNoise().isEmpty() ? patches : drafts).images(message.getImages()),
                message.getNoise().stream().map(NoiseLevel::new).toList());
    }

    @Override
    public String key(SyntheticBatch batch) {
        return batch.id().toString();
    }

    @Override
    public long payloadBytes() {
        return Math.max(patches.batchBytes(MASK_USE_BYTES), drafts.batchBytes(MASK_USE_BYTES + 1));
    }
}
