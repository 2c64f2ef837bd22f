package org.asyndgan.generator.algorithm.draft;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.generator.algorithm.image.DraftStyle;
import org.asyndgan.generator.algorithm.mask.DraftMask;
import org.asyndgan.generator.algorithm.mask.MaskLibrary;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.diffusion.DenoiserTrainer;
import org.asyndgan.nn.diffusion.DenoisingNetwork;
import org.asyndgan.nn.diffusion.Diffusion;
import org.asyndgan.nn.diffusion.Guidance;
import org.asyndgan.nn.diffusion.NoiseSchedule;
import org.asyndgan.nn.diffusion.NoisyBatch;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.NoiseLevel;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.runtime.checkpoint.Snapshot;

/**
 * Trains the draft network on the answers of the sites' denoisers, as a deterministic state machine.
 *
 * <p>A draft batch holds noisy synthetic images x. Site j answers with D_j(x), its frozen denoiser's estimate of the
 * clean images. By Tweedie's formula, D_j(x) − x is the gradient of the site's log density at x, scaled by the noise's
 * covariance. The centre strengthens the answer by {@link Guidance}. The result G_j(x) has two uses: it moves its
 * images one level towards the site's distribution, and it is a target for the draft network, which minimises the weighted
 * squared difference to G_j(x) in site j's style. So the draft network needs no guidance when it samples.
 *
 * <p>An answer does not depend on the draft network's weights, so it never goes stale. Each site has its own part of the
 * buffer, so the network keeps the style of a site that is away. Not thread-safe.
 */
public final class DraftTraining {

    /** The prefix of this class's tensors in a snapshot. */
    private static final String PREFIX = "draft.";

    private static final int BUFFER = 1024;
    private static final int MIN_BUFFER_PER_SITE = 64;

    /** Training steps per answered batch. Two halve the sites' work and the traffic, at the same Dice as one. */
    public static final int UPDATES_PER_ANSWER = 2;

    /** The answer for a black slice teaches nothing. One in this many is still sent, because a hostile site may have no others. */
    private static final int EMPTY_ODDS = 32;

    /** An answer is clipped to this many σ around its image, which bounds a hostile site's loss at low noise levels. */
    private static final float MAX_DEVIATIONS = 6;

    private final RunSettings run;
    private final MaskLibrary masks;
    private final Seed seed;
    private final int batchSize;
    private final DenoisingNetwork network;
    private final DenoisingNetwork pretrained;
    private final DenoiserTrainer trainer;
    private final Map<SiteId, SiteAnswers> sites = new TreeMap<>();

    /** The sites in the order of their first batch, which gives each its row of the site embedding. */
    private final List<SiteId> order = new ArrayList<>();

    private OptionalDouble loss = OptionalDouble.empty();

    /**
     * Starts from the network's current weights. The caller closes both networks.
     *
     * @param pretrained keeps the pre-trained weights, for the guidance
     */
    public DraftTraining(RunSettings run, MaskLibrary masks, DenoisingNetwork network, DenoisingNetwork pretrained) {
        this.run = run;
        this.masks = masks;
        this.seed = new Seed(run.seed()).at("draft");
        this.batchSize = run.geometry().draftBatchShape()[0];
        this.network = network;
        this.pretrained = pretrained;
        this.trainer = new DenoiserTrainer(network, DenoiserTrainer.Rates.FINE_TUNING);
    }

    /** About the largest number of buffered answers and sampling chains. */
    public static long maxSamples(int sites) {
        return BUFFER + (long) sites * (MIN_BUFFER_PER_SITE + SiteAnswers.MIN_CHAINS);
    }

    /** Assigns sampling chains to a new batch. */
    public void open(BatchId batch) {
        SiteId site = batch.site();
        if (!sites.containsKey(site)) {
            order.add(site);
            sites.put(site, new SiteAnswers(IntensitySums.empty(run.classes(), run.channels())));
        }
        SplittableRandom random = random("open", batch);
        DraftStyle style = styles().own(site, Set.of(site));
        sites.get(site).openBatch(batch.sequence(), batchSize, random, () -> newChain(site, style, random));
    }

    private SplittableRandom random(String purpose, BatchId batch) {
        return seed.at(purpose).at(batch.site().slug()).at(batch.sequence()).random();
    }

    /** Starts from the mean intensities plus the strongest noise. A mask without a label is half as likely as others. */
    private NoisySample newChain(SiteId site, DraftStyle style, SplittableRandom random) {
        MaskUse use;
        DraftMask mask;
        do {
            use = masks.random(site, random);
            mask = masks.draftMask(site, use);
        } while (!hasLabel(mask.labels()) && random.nextInt(isEmpty(mask.labels(), style) ? EMPTY_ODDS : 2) > 0);
        FloatTensor means =
                style.bodyMeans().paint(FloatTensor.stack(List.of(mask.labels().oneHot())));
        var first = new NoiseLevel(0);
        FloatTensor noisy = means.plus(first.sigma(), Diffusion.noise(random, means.shape()));
        return chain(use, mask, first, noisy.row(0), means.row(0));
    }

    private static boolean isEmpty(LabelMap labels, DraftStyle style) {
        return style.isBackgroundBlack() && labels.histogram()[0] == labels.size();
    }

    private boolean hasLabel(LabelMap labels) {
        return Arrays.stream(labels.histogram())
                        .skip(run.classLayout().firstLabelled())
                        .sum()
                > 0;
    }

    /** Rounds the image as its message will, so that the centre learns from exactly what the site saw. */
    private static NoisySample chain(
            MaskUse use, DraftMask mask, NoiseLevel level, FloatTensor image, FloatTensor previous) {
        FloatTensor rounded = EightBit.rounded(image.times(1 / level.range())).times(level.range());
        return new NoisySample(use, mask, level, rounded, previous);
    }

    /** Returns the message of an open batch. */
    public SyntheticBatch batch(BatchId id, GeneratorVersion version) {
        List<NoisySample> chains = sites.get(id.site()).open.get(id.sequence());
        return new SyntheticBatch(
                id,
                version,
                chains.stream().map(NoisySample::use).toList(),
                NoisySample.stack(
                        chains, chain -> chain.image().times(1 / chain.level().range())),
                chains.stream().map(NoisySample::level).toList());
    }

    /** Closes a batch that got no usable answer. Its chains will be sent again. */
    public void drop(BatchId batch) {
        SiteAnswers site = sites.get(batch.site());
        // An erased site has no chains.
        site.idle.addAll(Objects.requireNonNullElse(site.open.remove(batch.sequence()), List.of()));
    }

    /**
     * Buffers the answer to an open batch, advances its chains, and trains the network.
     *
     * @param answer [B, C, H, W] in [-1, 1], or NaN where the site knows nothing
     * @param shares π_j of the sites whose answers may be used, including the batch's
     * @param progress the fraction of the draft's steps that are done
     * @throws CodedException ADG-303 if the training has diverged
     */
    public void fold(BatchId batch, FloatTensor answer, Map<SiteId, Double> shares, double progress) {
        SiteAnswers site = sites.get(batch.site());
        List<NoisySample> chains = site.open.remove(batch.sequence());
        List<NoisySample> answered = IntStream.range(0, chains.size())
                .mapToObj(row -> chains.get(row).withDenoised(bounded(answer.row(row), chains.get(row))))
                .toList();
        answered.forEach(one -> site.sums.add(one.mask().labels(), masks.hasBodies(batch.site()), one.denoised()));
        DraftStyle style = styles().own(batch.site(), shares.keySet());
        List<NoisySample> guided = guided(answered, style);
        if (!answer.isAllNaN()) {
            site.remember(guided, (int) Math.max(MIN_BUFFER_PER_SITE, BUFFER * shares.get(batch.site())));
        }
        SplittableRandom random = random("fold", batch);
        site.idle.addAll(advance(chains, guided, style, random));
        for (int i = 0; i < UPDATES_PER_ANSWER; i++) {
            update(shares.keySet(), progress, random);
        }
    }

    /** NaN, which marks what the site does not know, stays NaN. */
    private static FloatTensor bounded(FloatTensor answer, NoisySample chain) {
        float limit = MAX_DEVIATIONS * chain.level().sigma();
        FloatTensor image = chain.image();
        float[] values = answer.toArray();
        for (int i = 0; i < values.length; i++) {
            values[i] = Math.max(image.at(i) - limit, Math.min(image.at(i) + limit, values[i]));
        }
        return FloatTensor.adopt(values, answer.shape());
    }

    private List<NoisySample> guided(List<NoisySample> answered, DraftStyle style) {
        FloatTensor unguided = NoisySample.stack(answered, NoisySample::denoised);
        NoisyBatch input = inputOf(answered, Collections.nCopies(answered.size(), style));
        NoisyBatch asAtSite = input.with(withoutMissingChannels(input, unguided), input.sigmas());
        FloatTensor guided = new RunNetworks(run)
                .guidance()
                .apply(
                        unguided,
                        input.sigmas(),
                        input.labels(run.classLayout().firstLabelled()),
                        () -> style.inOwnColours(pretrained.denoise(asAtSite)));
        return IntStream.range(0, answered.size())
                .mapToObj(row -> answered.get(row).withDenoised(guided.row(row)))
                .toList();
    }

    /** A site's denoiser sees the mean in each channel that the site lacks, and the pre-trained network must see the same. */
    private static FloatTensor withoutMissingChannels(NoisyBatch input, FloatTensor answers) {
        float[] images = input.images().toArray();
        int plane = answers.dim(2) * answers.dim(3);
        for (int start = 0; start < images.length; start += plane) {
            if (IntStream.range(start, start + plane).allMatch(i -> Float.isNaN(answers.at(i)))) {
                input.means().copyTo(start, images, start, plane);
            }
        }
        return FloatTensor.adopt(images, answers.shape());
    }

    /** Returns the chains at their next noise level, without those that are finished. */
    private List<NoisySample> advance(
            List<NoisySample> chains, List<NoisySample> answered, DraftStyle style, SplittableRandom random) {
        FloatTensor denoised = completed(answered, style);
        FloatTensor noise = Diffusion.noise(random, denoised.shape());
        List<NoisySample> unfinished = new ArrayList<>();
        for (int row = 0; row < chains.size(); row++) {
            NoisySample sent = chains.get(row);
            var state = new NoiseSchedule.State(sent.level().index(), sent.image(), sent.denoised());
            NoiseSchedule.State next = NoiseSchedule.DEFAULT.advance(state, denoised.row(row), noise.row(row));
            if (next.level() < NoiseLevel.COUNT) {
                var level = new NoiseLevel(next.level());
                unfinished.add(chain(sent.use(), sent.mask(), level, next.images(), next.previous()));
            }
        }
        return unfinished;
    }

    /** Fills in what the site does not know from the draft network, which has learnt it from other sites. */
    private FloatTensor completed(List<NoisySample> answered, DraftStyle style) {
        FloatTensor answers = NoisySample.stack(answered, NoisySample::denoised);
        if (answers.isFinite()) {
            return answers;
        }
        List<DraftStyle> styles = answered.stream().map(sample -> style).toList();
        FloatTensor own = network.denoise(inputOf(answered, styles)).clipped();
        return FloatTensor.generate(i -> Float.isNaN(answers.at(i)) ? own.at(i) : answers.at(i), answers.shape());
    }

    private static NoisyBatch inputOf(List<NoisySample> samples, List<DraftStyle> styles) {
        float[] sigmas = new float[samples.size()];
        for (int row = 0; row < sigmas.length; row++) {
            sigmas[row] = samples.get(row).level().sigma();
        }
        return NoisyBatch.ofMeans(
                        NoisySample.stack(
                                samples, sample -> sample.mask().labels().oneHot()),
                        NoisySample.stack(samples, sample -> sample.mask().context()),
                        styles.stream().mapToInt(DraftStyle::index).toArray(),
                        styles.stream().map(DraftStyle::bodyMeans).toList())
                .with(NoisySample.stack(samples, NoisySample::image), sigmas);
    }

    /** Takes one training step on answers that are sampled uniformly from the buffers of these sites. */
    private void update(Set<SiteId> usable, double progress, SplittableRandom random) {
        List<SiteId> owners = new ArrayList<>();
        List<NoisySample> buffered = new ArrayList<>();
        sites.forEach((site, own) -> {
            if (usable.contains(site)) {
                own.buffer.forEach(sample -> owners.add(site));
                buffered.addAll(own.buffer);
            }
        });
        if (buffered.isEmpty()) {
            return;
        }
        int[] chosen = random.ints(batchSize, 0, buffered.size()).toArray();
        List<NoisySample> samples = IntStream.of(chosen).mapToObj(buffered::get).toList();
        Map<SiteId, DraftStyle> styles = new TreeMap<>();
        NoisyBatch batch = inputOf(
                samples,
                IntStream.of(chosen)
                        .mapToObj(i -> styles.computeIfAbsent(owners.get(i), site -> styles().own(site, usable)))
                        .toList());
        long[] classCounts = styles().pooled(usable).classCounts();
        accumulate(batch, NoisySample.stack(samples, NoisySample::denoised), Diffusion.classWeights(classCounts));
        if (!Double.isFinite(trainer.step(progress))) {
            throw new CodedException(
                    ErrorCode.TRAINING_DIVERGED,
                    "The draft network's gradient is not finite at its update " + trainer.steps()
                            + ", so the step was not written. Start a new run with another --seed.");
        }
    }

    private void accumulate(NoisyBatch batch, FloatTensor answers, float[] classWeights) {
        FloatTensor ofPixels = Diffusion.pixelWeights(batch.masks(), classWeights);
        int plane = answers.dim(2) * answers.dim(3);
        float[] targets = answers.toArray();
        float[] weights = new float[targets.length];
        for (int map = 0; map < targets.length / plane; map++) {
            ofPixels.copyTo(map / run.channels() * plane, weights, map * plane, plane);
        }
        for (int i = 0; i < targets.length; i++) {
            if (Float.isNaN(targets[i])) {
                targets[i] = 0;
                weights[i] = 0;
            }
        }
        loss = OptionalDouble.of(network.accumulateGradients(
                batch, FloatTensor.adopt(targets, answers.shape()), FloatTensor.adopt(weights, answers.shape())));
    }

    /** A view of the sites' current styles. */
    public DraftStyles styles() {
        return new DraftStyles(
                run,
                List.copyOf(order),
                site -> sites.get(site).sums,
                masks::hasBodies,
                masks::hasContext,
                masks::isGrey);
    }

    /** Frees the chains and the buffer after the last step. */
    public void finish() {
        sites.values().forEach(SiteAnswers::clear);
    }

    /** The moving average of the weights, with which drafts are sampled. */
    public float[] averagedWeights() {
        return trainer.averagedWeights();
    }

    /** The loss of the latest update in this process. */
    public OptionalDouble loss() {
        return loss;
    }

    public long checksum() {
        return network.parameters().checksum();
    }

    /** Reads the averaged weights from the tensors of a {@link #snapshot}. */
    public static float[] averagedWeightsIn(Snapshot<?> snapshot) {
        return snapshot.tensor(PREFIX + Snapshot.AVERAGE);
    }

    /** Returns the complete state. Its tensors' names do not clash with those of the adversarial training. */
    public Snapshot<State> snapshot() {
        Map<String, Supplier<float[]>> tensors = new TreeMap<>();
        trainer.state().forEach((name, values) -> tensors.put(PREFIX + name, () -> values));
        List<SiteSummary> summaries = new ArrayList<>();
        for (SiteId site : order) {
            SiteAnswers own = sites.get(site);
            List<NoisySample> samples = new ArrayList<>(own.idle);
            own.open.values().forEach(samples::addAll);
            samples.addAll(own.buffer);
            if (!samples.isEmpty()) {
                tensors.put(
                        PREFIX + "images." + site,
                        () -> NoisySample.stack(samples, NoisySample::image).toArray());
                tensors.put(
                        PREFIX + "denoised." + site,
                        () -> NoisySample.stack(samples, NoisySample::denoised).toArray());
            }
            summaries.add(new SiteSummary(
                    site,
                    own.sums,
                    masks.hasContext(site),
                    own.idle.size(),
                    List.copyOf(own.open.keySet()),
                    samples.stream().map(NoisySample::use).toList(),
                    samples.stream().map(NoisySample::level).toList()));
        }
        return new Snapshot<>(new State(trainer.steps(), summaries), tensors);
    }

    /** Returns the tensors of a snapshot without a site's chains and answers; see {@link State#without}. */
    public static Map<String, Supplier<float[]>> tensorsWithout(SiteId site, Snapshot<?> snapshot) {
        Map<String, Supplier<float[]>> tensors = new TreeMap<>(snapshot.tensors());
        tensors.keySet().removeAll(Set.of(PREFIX + "images." + site, PREFIX + "denoised." + site));
        return tensors;
    }

    /** Restores a {@link #snapshot}. The library must already hold the sites' masks. */
    public void restore(State state, Function<String, float[]> tensors) {
        trainer.restore(state.updates(), name -> tensors.apply(PREFIX + name));
        order.clear();
        sites.clear();
        for (SiteSummary summary : state.sites()) {
            List<NoisySample> samples = samplesOf(summary, tensors);
            SiteAnswers own = new SiteAnswers(summary.sums());
            own.idle.addAll(samples.subList(0, summary.idle()));
            int next = summary.idle();
            for (long sequence : summary.open()) {
                own.open.put(sequence, List.copyOf(samples.subList(next, next + batchSize)));
                next += batchSize;
            }
            own.buffer.addAll(samples.subList(next, samples.size()));
            order.add(summary.site());
            sites.put(summary.site(), own);
        }
    }

    private List<NoisySample> samplesOf(SiteSummary summary, Function<String, float[]> tensors) {
        if (summary.uses().isEmpty()) {
            return List.of();
        }
        int[] shape = {
            summary.uses().size(),
            run.channels(),
            run.geometry().draftSize(),
            run.geometry().draftSize()
        };
        FloatTensor images = FloatTensor.adopt(tensors.apply(PREFIX + "images." + summary.site()), shape);
        FloatTensor denoised = FloatTensor.adopt(tensors.apply(PREFIX + "denoised." + summary.site()), shape);
        return IntStream.range(0, shape[0])
                .mapToObj(i -> new NoisySample(
                        summary.uses().get(i),
                        masks.draftMask(summary.site(), summary.uses().get(i)),
                        summary.levels().get(i),
                        images.row(i),
                        denoised.row(i)))
                .toList();
    }

    /**
     * The JSON part of a snapshot.
     *
     * @param sites in the order of their first batch
     */
    public record State(long updates, List<SiteSummary> sites) {

        public DraftStyles styles(RunSettings run, Predicate<SiteId> hasBodies, Predicate<SiteId> isGrey) {
            List<SiteId> order = sites.stream().map(SiteSummary::site).toList();
            return new DraftStyles(
                    run,
                    order,
                    site -> sites.get(order.indexOf(site)).sums(),
                    hasBodies,
                    site -> sites.get(order.indexOf(site)).hasContext(),
                    isGrey);
        }

        /** Forgets a site's samples and mean intensities. It keeps its place, so the others keep their embeddings. */
        public State without(SiteId site) {
            return new State(
                    updates,
                    sites.stream()
                            .map(own -> own.site().equals(site)
                                    ? new SiteSummary(
                                            site,
                                            own.sums().cleared(),
                                            /* hasContext= */ false,
                                            0,
                                            List.of(),
                                            List.of(),
                                            List.of())
                                    : own)
                            .toList());
        }
    }

    /**
     * One site's part of a snapshot. Its samples are the idle chains, those of the open batches, and the buffer.
     *
     * @param idle the number of idle chains
     * @param open the sequence numbers of the open batches
     */
    public record SiteSummary(
            SiteId site,
            IntensitySums sums,
            boolean hasContext,
            int idle,
            List<Long> open,
            List<MaskUse> uses,
            List<NoiseLevel> levels) {}
}
