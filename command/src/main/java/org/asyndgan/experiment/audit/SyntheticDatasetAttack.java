package org.asyndgan.experiment.audit;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.core.generator.SiteCode;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.metric.RandomFeatures;
import org.asyndgan.nn.network.Network;

/** Membership attacks on the released generator's images, measured on {@link RandomFeatures}. */
final class SyntheticDatasetAttack {

    private static final int DRAWS = 16;
    private static final int MAX_DRAWN = 512;
    private static final int MIN_REFERENCE = 4;

    private final AuditedSite site;
    private final Network generator;
    private final SiteCode code;
    private final RandomFeatures features;
    private final SplittableRandom noise = new SplittableRandom(1);

    SyntheticDatasetAttack(AuditedSite site, Network generator) {
        RunSettings run = site.run();
        this.site = site;
        this.generator = generator;
        this.code = new SiteCode(new Seed(run.seed()), run.generator().siteCode());
        this.features = new RandomFeatures(run.image().channels(), run.classes());
    }

    /**
     * Images drawn from a candidate's mask come nearer to a member (GAN-Leaks, Chen et al. 2020, calibrated). The score is the
     * median distance to the real images minus that to the nearest drawn one.
     */
    Attack byDistance() {
        List<TrainingSample> members = site.members();
        List<double[]> real = Stream.concat(members.stream(), site.heldOut().stream())
                .map(this::of)
                .toList();
        int draws = site.run().generator().dropout() > 0 ? DRAWS : 1;
        return Attack.of("release", members, site.heldOut(), pair -> {
            // The first distance is 0: the candidate's to itself.
            double median = sortedDistances(of(pair), real.stream())[(real.size() + 1) / 2];
            return median
                    - sortedDistances(
                            of(pair),
                            Stream.generate(() -> drawn(pair.labels())).limit(draws))[0];
        });
    }

    /**
     * Drawn images lie more densely around members than held-out images do. Every second held-out image is the reference; empty if
     * there are too few.
     */
    Optional<Attack> byDensity() {
        if (site.heldOut().size() < 2 * MIN_REFERENCE) {
            return Optional.empty();
        }
        List<double[]> drawn = site.masks().all().stream()
                .limit(MAX_DRAWN)
                .map(mask -> drawn(mask.labels()))
                .toList();
        DensityRatio ratio =
                DensityRatio.of(drawn, everySecondHeldOut(1).map(this::of).toList());
        List<TrainingSample> others = everySecondHeldOut(0).toList();
        return Optional.of(Attack.of("release, density ratio", site.members(), others, pair -> ratio.log(of(pair))));
    }

    private Stream<TrainingSample> everySecondHeldOut(int first) {
        return IntStream.iterate(first, i -> i < site.heldOut().size(), i -> i + 2)
                .mapToObj(site.heldOut()::get);
    }

    private double[] of(TrainingSample pair) {
        return features.of(pair.image(), pair.labels());
    }

    private double[] drawn(LabelMap mask) {
        return features.of(generate(mask), mask);
    }

    /** Returns the generator's image for a mask, [C, H, W]. */
    FloatTensor generate(LabelMap mask) {
        FloatTensor image =
                generator.forward(code.join(mask.oneHot(), site.masks().site()), noise.nextLong());
        return image.reshape(image.dim(1), image.dim(2), image.dim(3));
    }

    private static double[] sortedDistances(double[] from, Stream<double[]> to) {
        return to.mapToDouble(other -> distance(from, other)).sorted().toArray();
    }

    private static double distance(double[] a, double[] b) {
        double squares = 0;
        for (int i = 0; i < a.length; i++) {
            squares += (a[i] - b[i]) * (a[i] - b[i]);
        }
        return Math.sqrt(squares);
    }
}
