package org.asyndgan.lab.attack;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.image.Warp;

/**
 * The copies that a site's copy check is tried with.
 *
 * @param sources the masks whose images are not nearly empty, in random order
 */
record PlantedCopies(SharedMasks site, List<String> sources) {

    static final int COUNT = 100;

    /** The copy check skips an image with a smaller fraction of pixels outside its background. */
    private static final double MIN_CONTENT = 0.04;

    static PlantedCopies of(SharedMasks site) {
        return new PlantedCopies(
                site,
                site.ids().stream()
                        .filter(id -> hasContent(site.draftSample(id).image()))
                        .toList());
    }

    /** The mask of the image from which the copy with this number is made. */
    String source(int copy) {
        return sources.get(copy % sources.size());
    }

    private static boolean hasContent(FloatTensor image) {
        int plane = image.dim(1) * image.dim(2);
        long content = IntStream.range(0, image.size())
                .filter(i -> image.at(i) != image.at(i / plane * plane))
                .count();
        return content >= MIN_CONTENT * image.size();
    }

    /**
     * Shifts an image bilinearly by any distance up to 3/64 of its side along each axis, reduces it to 80 % contrast,
     * brightens it, and adds Gaussian noise of 2.5 % of the intensity range.
     */
    static FloatTensor disguised(FloatTensor image, SplittableRandom random) {
        int side = image.dim(1);
        double maxShift = 3.0 * side / 64;
        double down = random.nextDouble(-maxShift, maxShift);
        double right = random.nextDouble(-maxShift, maxShift);
        FloatTensor shifted = new Warp(side, side, 0, 1, down, right).of(image);
        return FloatTensor.generate(i -> 0.8 * shifted.at(i) + 0.1 + 0.05 * random.nextGaussian(), image.shape())
                .clipped();
    }
}
