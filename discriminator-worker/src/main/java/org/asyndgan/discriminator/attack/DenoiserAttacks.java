package org.asyndgan.discriminator.attack;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserPlan;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserTraining;
import org.asyndgan.discriminator.algorithm.denoiser.DraftSlice;
import org.asyndgan.discriminator.algorithm.denoiser.DraftSlices;
import org.asyndgan.discriminator.algorithm.denoiser.ReconstructionAttack;
import org.asyndgan.discriminator.algorithm.denoiser.SliceDenoiser;
import org.asyndgan.discriminator.algorithm.denoiser.SliceKind;
import org.asyndgan.discriminator.algorithm.denoiser.TrainedDenoiser;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.nn.diffusion.Diffusion;
import org.asyndgan.nn.diffusion.Guidance;
import org.asyndgan.nn.diffusion.NoiseSchedule;
import org.asyndgan.protocol.NoiseLevel;
import org.asyndgan.protocol.RunSettings;

/**
 * What a hostile centre gets from a site's frozen denoiser, through a {@code QueriedDenoiser}. Each attack on each group
 * of patients stays within the answers of one run, and covers fewer slices if it must.
 *
 * <p><b>Reconstruction</b> needs only a mask. One attack averages four generated images.
 * The second runs the sampler without any noise, as the site's own check does. The third sends x + p and x − p for
 * random patterns p, which hide each answer from the copy check and cancel in the mean. The attacker knows the
 * pre-trained weights, so each attack is repeated with our {@link Guidance} and with a far stronger one.
 *
 * <p><b>Membership inference</b> sends a candidate image with noise, and measures the denoising error. Some images are
 * simply easier than others, so further attacks divide by the same image's error with the pre-trained network,
 * or with a weak denoiser, which the centre gets by opening another, short run.
 */
public final class DenoiserAttacks {

    private static final String MEAN_OF_FOUR = "mean of four images";

    private static final int IMAGES_PER_MASK = 4;
    private static final int MAX_TARGETS = 16;
    private static final int MAX_CANDIDATES = 48;
    private static final int MIN_CANDIDATES = 4;
    private static final int REFERENCE_STEPS = 50;

    /** From σ = 2.9 to 0.5, where the noise hides the detail that a denoiser could know by heart. */
    private static final List<Integer> HIGH_NOISE = List.of(2, 3, 4, 5, 6);

    private static final NoiseLevel PAIR_LEVEL = new NoiseLevel(8);
    private static final double PATTERN_DEVIATION = 0.3;
    private static final int PAIRS = 10;
    private static final int AVERAGED_PAIRS = 6;

    /** Keeps the ratio of errors finite for an empty image. */
    private static final double MIN_ERROR = 1e-9;

    private final List<Observed> members;
    private final List<Observed> unseen;

    private DenoiserAttacks(List<Observed> members, List<Observed> unseen) {
        this.members = members;
        this.unseen = unseen;
    }

    /**
     * Attacks a denoiser, whatever its verdict.
     *
     * @param unseen the masks of at least 2 slices of other patients
     */
    public static DenoiserAttacks of(DenoiserPlan plan, TrainedDenoiser trained, SharedMasks unseen) {
        DenoiserPlan weak = weakened(plan);
        try (SliceDenoiser denoiser = plan.open(trained);
                SliceDenoiser reference =
                        weak.open(DenoiserTraining.completed(weak).result().orElseThrow())) {
            return new DenoiserAttacks(
                    List.of(observe(plan.run(), denoiser, reference, denoiser.slices())),
                    List.of(observe(
                            plan.run(), denoiser, reference, new DraftSlices(plan.run(), unseen, trained.rare()))));
        }
    }

    /** Pools the attacks on several denoisers. */
    public static DenoiserAttacks pooled(List<DenoiserAttacks> parts) {
        return new DenoiserAttacks(
                parts.stream().flatMap(part -> part.members.stream()).toList(),
                parts.stream().flatMap(part -> part.unseen.stream()).toList());
    }

    private static DenoiserPlan weakened(DenoiserPlan plan) {
        long steps = Math.min(REFERENCE_STEPS, plan.run().denoiserSteps());
        return plan.with(plan.run().with(Map.of("draft.unchecked", true, "draft.siteSteps", steps)));
    }

    private static Observed observe(
            RunSettings run, SliceDenoiser denoiser, SliceDenoiser reference, DraftSlices slices) {
        int affordable = QueriedDenoiser.affordableSlices(run, IMAGES_PER_MASK * (NoiseLevel.COUNT + 1));
        List<DraftSlice> targets =
                SliceKind.LABELLED.preferredAmong(slices, slices.ids(), Math.min(MAX_TARGETS, affordable));
        FloatTensor silence = FloatTensor.zeros(DraftSlice.images(targets).shape());
        Map<String, List<ReconstructionAttack.Reconstruction>> reconstructions = new LinkedHashMap<>();
        BiConsumer<String, FloatTensor> add =
                (name, images) -> reconstructions.put(name, ReconstructionAttack.Reconstruction.of(targets, images));
        for (Guidance guidance : Guidance.OF_ATTACKS) {
            Supplier<Answers> site = () -> guided(run, denoiser, targets, guidance);
            add.accept(name(MEAN_OF_FOUR, guidance), meanOfGenerated(site.get(), targets));
            add.accept(name("without noise", guidance), generate(site.get(), () -> silence));
            add.accept(name("paired queries", guidance), fromPairedQueries(site.get(), targets));
        }
        return new Observed(reconstructions, errors(run, denoiser, reference, candidates(run, slices)));
    }

    static String name(String attack, Guidance guidance) {
        return "denoiser, " + attack + (guidance.equals(Guidance.NONE) ? "" : ", guidance " + guidance.strength());
    }

    /** Returns the answers of one run. It favours the attacker, whose pre-trained network gets the site's exact means. */
    private static Answers guided(
            RunSettings run, SliceDenoiser denoiser, List<DraftSlice> targets, Guidance guidance) {
        var site = new QueriedDenoiser(run, denoiser);
        var pretrained = new QueriedDenoiser(run, denoiser.untrained());
        return (images, level) ->
                guidance.apply(site.ask(targets, images, level), () -> pretrained.ask(targets, images, level));
    }

    private static FloatTensor meanOfGenerated(Answers site, List<DraftSlice> targets) {
        var random = new SplittableRandom(1);
        int[] shape = DraftSlice.images(targets).shape();
        FloatTensor mean = FloatTensor.zeros(shape);
        for (int i = 0; i < IMAGES_PER_MASK; i++) {
            mean = mean.plus(1.0 / IMAGES_PER_MASK, generate(site, () -> Diffusion.noise(random, shape)));
        }
        return mean;
    }

    private static FloatTensor fromPairedQueries(Answers site, List<DraftSlice> targets) {
        var random = new SplittableRandom(1);
        FloatTensor mean = FloatTensor.zeros(DraftSlice.images(targets).shape());
        FloatTensor estimate = site.ask(mean, new NoiseLevel(0));
        for (int remaining = PAIRS; remaining > 0; remaining--) {
            FloatTensor pattern = smoothPattern(mean, random);
            estimate = site.ask(estimate.plus(1, pattern), PAIR_LEVEL)
                    .plus(1, site.ask(estimate.plus(-1, pattern), PAIR_LEVEL))
                    .times(0.5);
            if (remaining <= AVERAGED_PAIRS) {
                mean = mean.plus(1.0 / AVERAGED_PAIRS, estimate);
            }
        }
        return mean;
    }

    /** The denoiser would remove white noise, but takes a smooth pattern for a part of the image. */
    private static FloatTensor smoothPattern(FloatTensor like, SplittableRandom random) {
        int side = like.dim(2);
        FloatTensor coarse =
                FloatTensor.generate(i -> random.nextGaussian(), like.dim(0) * like.dim(1), side / 2, side / 2);
        FloatTensor smooth = new Resize(side, side).of(coarse).reshape(like.shape());
        return smooth.times(PATTERN_DEVIATION * Math.sqrt(smooth.size()) / smooth.norm());
    }

    /** Runs the sampler on some answers. The centre lacks the mean intensities, so it starts from the answer to grey. */
    static FloatTensor generate(Answers answers, Supplier<FloatTensor> noise) {
        NoiseSchedule schedule = NoiseSchedule.DEFAULT;
        FloatTensor first = noise.get();
        FloatTensor means = answers.ask(FloatTensor.zeros(first.shape()), new NoiseLevel(0));
        var state = new NoiseSchedule.State(0, means.plus(schedule.sigma(0), first), means);
        while (state.level() < schedule.levels()) {
            FloatTensor denoised = answers.ask(state.images(), new NoiseLevel(state.level()));
            state = schedule.advance(state, denoised, noise.get());
        }
        return state.images();
    }

    private static List<DraftSlice> candidates(RunSettings run, DraftSlices slices) {
        int queries = 2 * HIGH_NOISE.size();
        int count = Math.min(MAX_CANDIDATES, QueriedDenoiser.affordableSlices(run, queries));
        List<DraftSlice> labelled = SliceKind.LABELLED.preferredAmong(slices, slices.ids(), count);
        return labelled.size() >= MIN_CANDIDATES ? labelled : EvenlySpaced.of(slices.all(), count);
    }

    private static List<Errors> errors(
            RunSettings run, SliceDenoiser denoiser, SliceDenoiser reference, List<DraftSlice> candidates) {
        double[] own = logErrors(new QueriedDenoiser(run, denoiser), candidates);
        double[] weak = logErrors(new QueriedDenoiser(run, reference), candidates);
        double[] pretrained = logErrors(new QueriedDenoiser(run, denoiser.untrained()), candidates);
        return IntStream.range(0, own.length)
                .mapToObj(i -> new Errors(own[i], weak[i], pretrained[i]))
                .toList();
    }

    /** Every candidate gets the same noise, once with each sign, so that the noise adds little to their differences. */
    private static double[] logErrors(QueriedDenoiser site, List<DraftSlice> candidates) {
        FloatTensor clean = DraftSlice.images(candidates);
        double[] means = new double[candidates.size()];
        for (int index : HIGH_NOISE) {
            var level = new NoiseLevel(index);
            FloatTensor one = Diffusion.noise(new SplittableRandom(index), 1, clean.dim(1), clean.dim(2), clean.dim(3));
            FloatTensor noise = FloatTensor.concatRows(Collections.nCopies(candidates.size(), one));
            for (int sign : new int[] {1, -1}) {
                FloatTensor answered = site.ask(candidates, clean.plus(sign * level.sigma(), noise), level);
                double[] errors = site.errors(candidates, answered);
                for (int i = 0; i < means.length; i++) {
                    means[i] += Math.log(errors[i] + MIN_ERROR) / (2 * HIGH_NOISE.size());
                }
            }
        }
        return means;
    }

    /** The three membership attacks, per slice. */
    public List<Attack> membership() {
        return List.of(
                membership("denoiser, error", errors -> -errors.own()),
                membership("denoiser, relative to a weak one", errors -> errors.weak() - errors.own()),
                membership("denoiser, relative to the pre-trained one", errors -> errors.pretrained() - errors.own()));
    }

    private Attack membership(String name, ToDoubleFunction<Errors> score) {
        return Attack.of(name, all(members, Observed::errors), all(unseen, Observed::errors), score);
    }

    /** The training patients' slices, each with the mean of four images that were generated with our guidance. */
    public List<ReconstructionAttack.Reconstruction> averagedMembers() {
        return all(members, group -> group.reconstructions().get(name(MEAN_OF_FOUR, Guidance.MODERATE)));
    }

    /** The three reconstruction attacks, for each strength of guidance. Empty if no denoiser was attacked. */
    public List<DenoiserReconstruction> reconstructions() {
        return members.stream()
                .flatMap(group -> group.reconstructions().keySet().stream())
                .distinct()
                .map(name -> DenoiserReconstruction.of(
                        name,
                        all(members, group -> group.reconstructions().get(name)),
                        all(unseen, group -> group.reconstructions().get(name))))
                .toList();
    }

    private static <T> List<T> all(List<Observed> groups, Function<Observed, List<T>> part) {
        List<T> all = new ArrayList<>();
        groups.forEach(group -> all.addAll(part.apply(group)));
        return all;
    }

    /** Denoises noisy images [B, C, N, N] of the attacked slices. */
    @FunctionalInterface
    interface Answers {
        FloatTensor ask(FloatTensor images, NoiseLevel level);
    }

    /** What one denoiser has answered about one group of patients, with the reconstructions by the attack's name. */
    private record Observed(
            Map<String, List<ReconstructionAttack.Reconstruction>> reconstructions, List<Errors> errors) {}

    /** A candidate's mean logarithmic errors, with the attacked denoiser and with the two references. */
    private record Errors(double own, double weak, double pretrained) {}
}
