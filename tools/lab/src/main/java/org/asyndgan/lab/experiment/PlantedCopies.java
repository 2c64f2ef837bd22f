package org.asyndgan.lab.experiment;

import java.util.List;
import java.util.Random;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.SyntheticBatch;

/**
 * The positive control of a {@link CopyCheck}: a site's real images, disguised and sent under a random mask. A patch
 * keeps its position.
 *
 * <p>Each copy is mirrored, shifted by up to 3/64 of its side, reduced to 80 % contrast, brightened, and perturbed by
 * Gaussian noise with a standard deviation of 2.5 % of the intensity range.
 */
final class PlantedCopies {

    static final int COUNT = 100;

    private PlantedCopies() {}

    /** Returns how many of the {@link #COUNT} copies raise an alarm. They also count in the check's summary. */
    static int found(CopyCheck check, SharedMasks masks) {
        Random random = new Random(1);
        List<String> ids = masks.ids();
        int found = 0;
        for (int i = 0; i < COUNT; i++) {
            MaskUse mirrored = masks.randomUse(ids.get(i % ids.size()), Dihedral.LEFT_RIGHT, new Seed(i).random());
            var batch = new SyntheticBatch(
                    new BatchId(masks.site(), i),
                    GeneratorVersion.INITIAL,
                    List.of(new MaskUse(ids.get(random.nextInt(ids.size())), 0, mirrored.top(), mirrored.left())),
                    disguised(masks.sample(mirrored).image(), random));
            found += check.check(batch).isPresent() ? 1 : 0;
        }
        return found;
    }

    private static FloatTensor disguised(FloatTensor image, Random random) {
        int side = image.dim(1);
        int maxShift = 3 * side / 64;
        int down = random.nextInt(-maxShift, maxShift + 1);
        int right = random.nextInt(-maxShift, maxShift + 1);
        float[] values = new float[image.size()];
        for (int i = 0; i < values.length; i++) {
            int y = Math.max(0, Math.min(side - 1, i / side % side - down));
            int x = Math.max(0, Math.min(side - 1, i % side - right));
            double value = 0.8 * image.at((i / (side * side) * side + y) * side + x) + 0.1;
            values[i] = (float) Math.max(-1, Math.min(1, value + 0.05 * random.nextGaussian()));
        }
        return FloatTensor.adopt(values, 1, image.dim(0), side, side);
    }
}
