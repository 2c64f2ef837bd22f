package org.asyndgan.core.site;

import java.util.SplittableRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.LabelMap;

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

    /** Augmentation hurt at 16 to 20 epochs and helped from 53 epochs on. */
    private static final double MIN_EPOCHS = 40;

    private static final int SHIFT_OF_SIDE = 8;
    private static final double ORIENT_RATE = 0.4;
    private static final double GAIN_RATE = 0.5;
    private static final double MAX_LOG_GAIN = 0.4;
    private static final float BLACK = -1;

    /** Whether augmentation helps when D is trained for this many epochs over its real images. */
    public static boolean helps(double epochs) {
        return epochs >= MIN_EPOCHS;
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
        return sample.transformed(this::image, this::labels);
    }

    FloatTensor image(FloatTensor image) {
        FloatTensor moved = shifted(turn.of(image), down, right);
        return FloatTensor.generate(i -> (moved.at(i) - BLACK) * gain + BLACK, moved.shape());
    }

    LabelMap labels(LabelMap labels) {
        LabelMap oriented = turn.of(labels);
        int height = oriented.height();
        int width = oriented.width();
        return LabelMap.generate(
                height, width, oriented.classes(), p -> oriented.at(source(p, height, width, down, right)));
    }

    /** Backpropagates a gradient through {@link #image}. */
    FloatTensor backward(FloatTensor gradient) {
        return turn.inverse().of(shifted(gradient.times(gain), -down, -right));
    }

    private static FloatTensor shifted(FloatTensor image, int down, int right) {
        return FloatTensor.generate(i -> image.at(source(i, image.dim(1), image.dim(2), down, right)), image.shape());
    }

    /** Returns the source of the element that a shift moves to a row-major position of [C, H, W]. */
    private static int source(int position, int height, int width, int down, int right) {
        int y = Math.floorMod(position / width - down, height);
        int x = Math.floorMod(position % width - right, width);
        return position - position % (height * width) + y * width + x;
    }
}
