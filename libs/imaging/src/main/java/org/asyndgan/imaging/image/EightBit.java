package org.asyndgan.imaging.image;

import org.asyndgan.base.FloatTensor;

/**
 * Quantises images in [-1, 1] to unsigned bytes: -1 maps to 0 and 1 maps to 255.
 *
 * <p>Sites quantise real images like synthetic ones, so that the discriminator cannot separate them by their grey
 * levels.
 */
public final class EightBit {

    /** The value of each level. Looking it up is faster than dividing. */
    private static final FloatTensor VALUES = FloatTensor.generate(level -> level / 127.5f - 1, 256);

    private EightBit() {}

    /** Rounds to the nearest byte, row-major; values outside [-1, 1] are clipped. NaN becomes 0. */
    public static byte[] encode(FloatTensor image) {
        byte[] bytes = new byte[image.size()];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) level(image.at(i));
        }
        return bytes;
    }

    public static FloatTensor decode(byte[] bytes, int... shape) {
        float[] values = new float[bytes.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = VALUES.at(bytes[i] & 0xFF);
        }
        return FloatTensor.adopt(values, shape);
    }

    /** Returns the image quantised to 8 bits, which is equivalent to encoding and then decoding it. */
    public static FloatTensor rounded(FloatTensor image) {
        return decode(encode(image), image.shape());
    }

    /** The nearest of the levels 0 to 255. */
    public static int level(float value) {
        // Equals Math.round for these levels, without its special cases.
        return Math.clamp((int) ((value + 1) * 127.5f + 0.5), 0, 255);
    }
}
