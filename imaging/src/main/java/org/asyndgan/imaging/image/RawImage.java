package org.asyndgan.imaging.image;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;

/**
 * A decoded image: unsigned 8-bit or 16-bit samples in one or three channels.
 *
 * <p>Immutable. Its string form shows only the type and shape.
 */
public final class RawImage {

    private final int channels;
    private final int height;
    private final int width;
    private final int bits;
    // Only the array that matches the bit depth is used; the other is empty.
    private final byte[] bytes;
    private final char[] samples;

    private RawImage(int channels, int height, int width, int bits, byte[] bytes, char[] samples) {
        this.channels = channels;
        this.height = height;
        this.width = width;
        this.bits = bits;
        this.bytes = bytes;
        this.samples = samples;
    }

    private static void requireShape(int channels, int height, int width, int bits) {
        if (channels != 1 && channels != 3) {
            throw new IllegalArgumentException("An image must have 1 or 3 channels, not " + channels);
        }
        if (bits != 8 && bits != 16) {
            throw new IllegalArgumentException("An image must have 8 or 16 bits per sample, not " + bits);
        }
        if (height < 1 || width < 1) {
            throw new IllegalArgumentException(
                    "An image of shape [" + channels + ", " + height + ", " + width + "] has no pixels");
        }
    }

    /** Creates a grey image from its samples in row-major order. */
    public static RawImage grey(int height, int width, int bits, IntUnaryOperator sampleAt) {
        Builder image = builder(1, height, width, bits);
        for (int p = 0; p < height * width; p++) {
            image.set(0, p / width, p % width, sampleAt.applyAsInt(p));
        }
        return image.build();
    }

    /**
     * Creates a builder for an image of this shape.
     *
     * @param channels 1 or 3
     * @param bits 8 or 16
     */
    public static Builder builder(int channels, int height, int width, int bits) {
        return new Builder(channels, height, width, bits);
    }

    public int channels() {
        return channels;
    }

    public int height() {
        return height;
    }

    public int width() {
        return width;
    }

    /** Bits per sample, 8 or 16. */
    public int bits() {
        return bits;
    }

    /** The largest value a sample can have: 255 or 65535. */
    public int ceiling() {
        return (1 << bits) - 1;
    }

    /** Number of samples, C · H · W. */
    public int size() {
        return bits == 8 ? bytes.length : samples.length;
    }

    /** The sample at a row-major position of [C, H, W], 0 … {@link #ceiling()}. */
    public int at(int position) {
        return bits == 8 ? bytes[position] & 0xFF : samples[position];
    }

    /** How often each value 0 … {@link #ceiling()} occurs, over all channels. */
    public int[] histogram() {
        int[] counts = new int[ceiling() + 1];
        for (int i = 0; i < size(); i++) {
            counts[at(i)]++;
        }
        return counts;
    }

    /** Whether all channels are equal in every pixel. */
    public boolean isGrey() {
        int plane = height * width;
        for (int p = 0; channels == 3 && p < plane; p++) {
            if (at(p) != at(plane + p) || at(p) != at(2 * plane + p)) {
                return false;
            }
        }
        return true;
    }

    public RawImage firstChannel() {
        if (channels == 1) {
            return this;
        }
        int plane = height * width;
        return new RawImage(
                1,
                height,
                width,
                bits,
                bits == 8 ? Arrays.copyOf(bytes, plane) : bytes,
                bits == 8 ? samples : Arrays.copyOf(samples, plane));
    }

    public boolean isUniform() {
        for (int i = 1; i < size(); i++) {
            if (at(i) != at(0)) {
                return false;
            }
        }
        return true;
    }

    /** Feeds the samples to a digest in row-major order; 16-bit samples are big-endian. */
    public void digestInto(MessageDigest digest) {
        digest.update(bytes);
        ByteBuffer row = ByteBuffer.allocate(Character.BYTES * width);
        for (int start = 0; start < samples.length; start += width) {
            row.asCharBuffer().put(samples, start, width);
            digest.update(row.array());
        }
    }

    /** Returns only the type and shape, such as {@code uint8[1, 256, 256]}. */
    @Override
    public String toString() {
        return "uint" + bits + "[" + channels + ", " + height + ", " + width + "]";
    }

    /** Fills an image sample by sample. Not thread-safe. */
    public static final class Builder {

        private final RawImage image;

        private Builder(int channels, int height, int width, int bits) {
            int size = Math.multiplyExact(Math.multiplyExact(channels, height), width);
            requireShape(channels, height, width, bits);
            this.image = new RawImage(
                    channels, height, width, bits, new byte[bits == 8 ? size : 0], new char[bits == 8 ? 0 : size]);
        }

        public void set(int channel, int y, int x, int sample) {
            int position = (channel * image.height + y) * image.width + x;
            if (image.bits == 8) {
                image.bytes[position] = (byte) sample;
            } else {
                image.samples[position] = (char) sample;
            }
        }

        /** Returns the image, which takes ownership of the samples. The builder must not be used again. */
        public RawImage build() {
            return image;
        }
    }
}
