package org.asyndgan.discriminator.algorithm.gradient;

import java.util.SplittableRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.method.DiscriminatorKind;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.nn.device.DeviceTransforms;
import org.asyndgan.protocol.RunSettings;

/**
 * A random transform that is applied to one real or synthetic image before D sees it.
 *
 * <p>In a long run D memorises a site's few images and stops giving useful gradients. Augmentation delays this. The
 * transforms do not leak into generated images, because the gradient is backpropagated through them (differentiable
 * augmentation: Zhao et al. 2020; Karras et al. 2020).
 *
 * @param turn the orientation, applied first; random with probability 0.4
 * @param down vertical cyclic shift in pixels, 0 … side - 1; up to 1/8 of the side in either direction
 * @param right horizontal cyclic shift, in the same range
 * @param gain brightness factor relative to black; 0.67 to 1.5 with probability 0.5, otherwise 1
 */
public record DiscriminatorAugmentation(Dihedral turn, int down, int right, float gain) {

    static final DiscriminatorAugmentation NONE = new DiscriminatorAugmentation(Dihedral.IDENTITY, 0, 0, 1);

    /** Augmentation hurt at 16 to 20 epochs and helped from 53 epochs on. */
    private static final double MIN_EPOCHS = 40;

    /** On smaller images, D sees enough of a mask to memorise the image that belongs to it; see docs/privacy.md. */
    private static final int MIN_UNAUGMENTED_AREA = 128 * 128;

    private static final int SHIFT_OF_SIDE = 8;
    private static final double ORIENT_RATE = 0.4;
    private static final double GAIN_RATE = 0.5;
    private static final double MAX_LOG_GAIN = 0.4;
    private static final float BLACK = -1;

    /** Whether augmentation helps when D is trained for this many epochs over its real images. */
    public static boolean helps(double epochs) {
        return epochs >= MIN_EPOCHS;
    }

    /**
     * Returns the settings by which a site trains its D. The default discriminator is
     * augmented if any image is small at the run's scale or at its own, whatever the centre has asked for.
     */
    public static RunSettings enforced(RunSettings run, SharedMasks masks) {
        boolean isNeeded = run.discriminator().kind() == DiscriminatorKind.MULTI_SCALE
                && masks.smallestImageArea() < MIN_UNAUGMENTED_AREA;
        return isNeeded ? run.with("discriminator.augmented", true) : run;
    }

    static DiscriminatorAugmentation sample(SplittableRandom random, int side) {
        int maxShift = side / SHIFT_OF_SIDE;
        int down = Math.floorMod(random.nextInt(-maxShift, maxShift + 1), side);
        int right = Math.floorMod(random.nextInt(-maxShift, maxShift + 1), side);
        Dihedral turn = random.nextDouble() < ORIENT_RATE ? new Dihedral(random.nextInt(8)) : Dihedral.IDENTITY;
        double gain = random.nextDouble() < GAIN_RATE ? Math.exp(MAX_LOG_GAIN * (2 * random.nextDouble() - 1)) : 1;
        return new DiscriminatorAugmentation(turn, down, right, (float) gain);
    }

    TrainingSample apply(TrainingSample sample) {
        return equals(NONE) ? sample : sample.transformed(this::image, this::labels);
    }

    void applyOn(DeviceTransforms device) {
        if (!equals(NONE)) {
            device.orient(turn.mirrors(), turn.turns());
            device.roll(down, right);
            device.brighten(gain);
        }
    }

    FloatTensor image(FloatTensor image) {
        FloatTensor oriented = turn.of(image);
        float[] moved = shifted(oriented, down, right);
        for (int i = 0; i < moved.length; i++) {
            moved[i] = (moved[i] - BLACK) * gain + BLACK;
        }
        return FloatTensor.adopt(moved, oriented.shape());
    }

    LabelMap labels(LabelMap labels) {
        LabelMap oriented = turn.of(labels);
        byte[] moved = new byte[oriented.size()];
        shift(oriented.toArray(), moved, new int[] {1, oriented.height(), oriented.width()}, down, right);
        return LabelMap.adopt(oriented.height(), oriented.width(), oriented.classes(), moved);
    }

    /** Backpropagates a gradient through {@link #apply}. */
    FloatTensor backward(FloatTensor gradient) {
        return equals(NONE)
                ? gradient
                : turn.inverse().of(FloatTensor.adopt(shifted(gradient.times(gain), -down, -right), gradient.shape()));
    }

    private static float[] shifted(FloatTensor image, int down, int right) {
        float[] moved = new float[image.size()];
        shift(image.toArray(), moved, image.shape(), down, right);
        return moved;
    }

    /** Copies an array of shape [C, H, W] with a cyclic shift. */
    private static void shift(Object source, Object target, int[] shape, int down, int right) {
        int height = shape[1];
        int width = shape[2];
        int wrapped = Math.floorMod(right, width);
        for (int line = 0; line < shape[0] * height; line++) {
            int from = (line - line % height + Math.floorMod(line - down, height)) * width;
            System.arraycopy(source, from, target, line * width + wrapped, width - wrapped);
            System.arraycopy(source, from + width - wrapped, target, line * width, wrapped);
        }
    }
}
