package org.asyndgan.generator.algorithm.folding;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.nn.backend.StoredVector;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteGradient;
import org.asyndgan.protocol.SiteId;

/**
 * Keeps the style of sites that have left or are absent, with the reminding loss of TDGAN (Qu et al. 2020,
 * arXiv:2007.09221).
 *
 * <p>When a site goes, the averaged weights are frozen as its teacher T. Until the site returns, the gradient of
 * ‖G(x) − T(x)‖² on its masks x stands in for its discriminator, at its share π_j on average and for at most one batch
 * per step. It covers only the channels in which the site has sent a gradient, so it does not oppose other sites in
 * channels that this site lacks. Nothing new leaves the site. Everything follows from the journal and the seed. Not thread-safe.
 */
final class Distillation {

    /** The root mean square error, on the scale [-1, 1], from which the gradient has the sites' median norm. */
    private static final double FULL_ERROR = 0.1;

    private final RunSettings run;
    private final Map<SiteId, StoredVector> teachers = new TreeMap<>();
    private final Map<SiteId, Set<Integer>> channels = new TreeMap<>();

    Distillation(RunSettings run) {
        this.run = run;
    }

    /** Notes the channels in which a folded gradient is not zero. */
    void observe(SiteGradient folded) {
        Set<Integer> trained = channels.computeIfAbsent(folded.site(), first -> new TreeSet<>());
        for (int c = 0; c < folded.gradient().dim(1); c++) {
            if (!trained.contains(c) && folded.gradient().channels(c, c + 1).norm() > 0) {
                trained.add(c);
            }
        }
    }

    /** Freezes {@code average} for each site that has just gone, and frees teachers that are no longer needed. */
    void update(RunState state, StoredVector average) {
        Set<SiteId> away = state.away(run.weighting());
        Set.copyOf(teachers.keySet()).stream()
                .filter(site -> !away.contains(site))
                .forEach(site -> teachers.remove(site).close());
        away.forEach(site -> teachers.computeIfAbsent(site, gone -> average.copy()));
    }

    /** Samples the batch to distil, if any, in the step after {@code state}, which folds this many gradients. */
    Optional<Lesson> lesson(RunState state, int gradients) {
        if (teachers.isEmpty()) {
            return Optional.empty();
        }
        Map<SiteId, Double> shares = state.learnt(run.weighting());
        double away = teachers.keySet().stream().mapToDouble(shares::get).sum();
        double ratio = away < 1 - 1e-9 ? away / (1 - away) : 1;
        double probability = Math.min(1, ratio * gradients);
        double stepWeight = run.mode() == FoldMode.SYNC ? 1 : gradients;
        double norm =
                ratio * stepWeight / probability * MedianNormClipper.of(state).median();
        Seed seed = new Seed(run.seed()).at("distillation").at(state.version().step());
        double left = seed.random().nextDouble() / probability * away;
        for (SiteId site : teachers.keySet()) {
            left -= shares.get(site);
            if (left < 0) {
                return Optional.of(new Lesson(site, teachers.get(site), channels.get(site), norm));
            }
        }
        return Optional.empty();
    }

    Map<SiteId, StoredVector> teachers() {
        return Collections.unmodifiableMap(teachers);
    }

    /** The channels that each site has trained. */
    Map<SiteId, Set<Integer>> channels() {
        return Collections.unmodifiableMap(channels);
    }

    /** Replaces all teachers and takes ownership of the new ones. */
    void restore(Map<SiteId, StoredVector> saved, Map<SiteId, Set<Integer>> savedChannels) {
        channels.clear();
        savedChannels.forEach((site, trained) -> channels.put(site, new TreeSet<>(trained)));
        teachers.values().forEach(StoredVector::close);
        teachers.clear();
        teachers.putAll(saved);
    }

    /** One batch to distil; {@code maxNorm} includes the site's weight. */
    record Lesson(SiteId site, StoredVector teacher, Set<Integer> channels, double maxNorm) {

        /** Returns the weighted ∂L/∂ŷ for the images G(x) and T(x), all [B, C, H, W]. */
        FloatTensor gradient(FloatTensor images, FloatTensor target) {
            int plane = images.dim(2) * images.dim(3);
            FloatTensor error = FloatTensor.generate(
                    at -> channels.contains(at / plane % images.dim(1)) ? images.at(at) - target.at(at) : 0,
                    images.shape());
            int elements = images.dim(0) * Math.max(1, channels.size()) * plane;
            return error.times(maxNorm / Math.max(error.norm(), FULL_ERROR * Math.sqrt(elements)));
        }
    }
}
