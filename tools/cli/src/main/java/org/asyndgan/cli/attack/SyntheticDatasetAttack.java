package org.asyndgan.cli.attack;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.util.MathArrays;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.cli.attack.AuditedSite.Patch;
import org.asyndgan.generator.algorithm.image.CaseRenderer;
import org.asyndgan.generator.algorithm.image.Style;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.metric.RandomFeatures;
import org.asyndgan.protocol.RunSettings;

/** Membership attacks on the final generator's images, measured on {@link RandomFeatures}. */
final class SyntheticDatasetAttack {

    private static final int IMAGES_PER_MASK = 16;

    /** Per group. A draft costs 12 passes, so the attack keeps its images per mask and accepts a wider interval. */
    private static final int MAX_CANDIDATES_WITH_DRAFT = 48;

    private static final int MAX_GENERATED = 512;
    private static final int MIN_REFERENCE = 4;

    private final AuditedSite site;
    private final CaseRenderer generator;
    private final Style style;
    private final RandomFeatures features;
    private final SplittableRandom noise = new SplittableRandom(1);

    SyntheticDatasetAttack(AuditedSite site, CaseRenderer generator, Style style) {
        RunSettings run = site.run();
        this.site = site;
        this.generator = generator;
        this.style = style;
        this.features = new RandomFeatures(run.channels(), run.classes());
    }

    /**
     * Tests whether images generated from a candidate's mask are closer to it if it is a member (calibrated GAN-Leaks,
     * Chen et al. 2020). The score is the median distance to the real images minus the distance to the nearest
     * generated one.
     */
    Attack byDistance() {
        List<double[]> real = Stream.concat(site.members().stream(), site.heldOut().stream())
                .map(this::of)
                .toList();
        boolean hasDraft = generator.draft().isPresent();
        int count = hasDraft || generator.run().generator().dropout() > 0 ? IMAGES_PER_MASK : 1;
        int candidates = hasDraft ? MAX_CANDIDATES_WITH_DRAFT : AuditedSite.MAX_SAMPLES;
        List<Patch> members = EvenlySpaced.of(site.memberPatches(), candidates);
        return Attack.of("synthetic data", members, EvenlySpaced.of(site.heldOutPatches(), candidates), patch -> {
            double[] candidate = of(patch.sample());
            // Skip the first distance, which is the candidate's distance to itself.
            double median = sortedDistances(candidate, real.stream())[(real.size() + 1) / 2];
            Stream<double[]> generated =
                    Stream.generate(() -> generatedFeatures(patch)).limit(count);
            return median - sortedDistances(candidate, generated)[0];
        });
    }

    /**
     * Tests whether generated images are denser around members than real images are. Every second held-out image serves
     * as the reference. Returns empty if there are too few.
     */
    Optional<Attack> byDensity() {
        if (site.heldOut().size() < 2 * MIN_REFERENCE) {
            return Optional.empty();
        }
        List<double[]> generated = site.masks().ids().stream()
                .limit(MAX_GENERATED)
                .map(mask -> generatedFeatures(site.patch(mask)))
                .toList();
        DensityRatio ratio =
                new DensityRatio(generated, everySecondHeldOut(1).map(this::of).toList());
        List<TrainingSample> others = everySecondHeldOut(0).toList();
        return Optional.of(
                Attack.of("synthetic data, density ratio", site.members(), others, sample -> ratio.log(of(sample))));
    }

    private Stream<TrainingSample> everySecondHeldOut(int first) {
        return IntStream.iterate(first, i -> i < site.heldOut().size(), i -> i + 2)
                .mapToObj(site.heldOut()::get);
    }

    private double[] of(TrainingSample sample) {
        return features.of(sample.image(), sample.labels());
    }

    private double[] generatedFeatures(Patch patch) {
        return features.of(generate(patch), patch.sample().labels());
    }

    /** Generates the whole image of a patch's mask, as for the data set, and returns that patch of it, [C, H, W]. */
    FloatTensor generate(Patch patch) {
        List<TrainingSample> whole =
                generator.render(CaseMask.of(patch.wholeMask()), style, new Seed(noise.nextLong()));
        return patch.crop().of(whole.get(0).image());
    }

    private static double[] sortedDistances(double[] from, Stream<double[]> to) {
        return to.mapToDouble(other -> MathArrays.distance(from, other))
                .sorted()
                .toArray();
    }
}
