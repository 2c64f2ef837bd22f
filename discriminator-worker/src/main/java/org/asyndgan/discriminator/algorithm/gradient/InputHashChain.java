package org.asyndgan.discriminator.algorithm.gradient;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.asyndgan.base.Sha256;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.SyntheticBatch;

/**
 * A SHA-256 hash chain over all inputs of D: its initial state, then each answered batch. Equal hashes mean equal
 * weights.
 *
 * @param hash in hexadecimal
 */
public record InputHashChain(String hash) {

    /** The empty chain, for training without differential privacy. */
    public static final InputHashChain NONE = new InputHashChain("");

    /** Starts a chain from all inputs of the first step except its batch: run, images, weights, settings. */
    public static InputHashChain beginning(String... origins) {
        MessageDigest digest = Sha256.newDigest();
        for (String origin : origins) {
            byte[] bytes = origin.getBytes(StandardCharsets.UTF_8);
            digest.update(
                    ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).flip());
            digest.update(bytes);
        }
        return new InputHashChain(HexFormat.of().formatHex(digest.digest()));
    }

    /** Extends the chain with a batch's id, version, masks, patch positions, noise levels and images. */
    public InputHashChain then(SyntheticBatch batch) {
        MessageDigest digest = Sha256.newDigest();
        digest.update(bytes());
        ByteBuffer head = ByteBuffer.allocate(4 * Long.BYTES);
        head.putLong(batch.id().sequence()).putLong(batch.generatedBy().epoch());
        head.putLong(batch.generatedBy().step()).putLong(batch.size());
        digest.update(head.flip());
        for (MaskUse use : batch.masks()) {
            digest.update(use.mask().getBytes(StandardCharsets.UTF_8));
            digest.update((byte) use.flip());
            digest.update(ByteBuffer.allocate(2 * Integer.BYTES)
                    .putInt(use.top())
                    .putInt(use.left())
                    .flip());
        }
        batch.noise().forEach(level -> digest.update((byte) level.round()));
        ByteBuffer images = ByteBuffer.allocate(batch.images().size() * Float.BYTES);
        images.asFloatBuffer().put(batch.images().buffer());
        digest.update(images);
        return new InputHashChain(HexFormat.of().formatHex(digest.digest()));
    }

    public byte[] bytes() {
        return HexFormat.of().parseHex(hash);
    }
}
