package org.asyndgan.generator.algorithm.image;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Seed;
import org.asyndgan.generator.algorithm.mask.DraftMask;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.SliceContext;
import org.asyndgan.nn.diffusion.Diffusion;
import org.asyndgan.nn.diffusion.NoiseSchedule;
import org.asyndgan.nn.diffusion.NoiseSchedule.State;
import org.asyndgan.nn.diffusion.NoisyBatch;

/**
 * Samples drafts in one style. The slices of a volume pass through each noise level together, so that they can be coupled.
 *
 * @param network returns the denoised images, [B, C, S, S]
 */
public record DraftSampler(
        Function<NoisyBatch, FloatTensor> network, NoiseSchedule schedule, Style style, SliceCoupling coupling) {

    /** The draft network is fastest per slice at about this batch size. */
    private static final int SLICES_PER_PASS = 8;

    /** A deeper volume is sampled in windows of this many slices, which bounds the memory and the time between results. */
    private static final int WINDOW = 64;

    /** A window also samples this many slices on either side. The coupling hardly reaches farther, so no seam shows. */
    private static final int MARGIN = 8;

    /** The most slices that are sampled together. */
    public static final int MAX_SLICES = WINDOW + 2 * MARGIN;

    /**
     * Returns one image [C, S, S] in [−1, 1] per mask, where S is the draft's size. They are sampled when they are read, and
     * only the latest window is kept, so read them in order, on one thread, and before the network changes.
     *
     * @param masks those of a volume in their order
     */
    public List<FloatTensor> sample(List<DraftMask> masks, Seed seed) {
        Map<Integer, List<FloatTensor>> latest = new HashMap<>();
        return new LazyList<>(masks.size(), z -> {
            int window = z / WINDOW;
            int from = Math.max(0, window * WINDOW - MARGIN);
            int to = Math.min(masks.size(), (window + 1) * WINDOW + MARGIN);
            if (!latest.containsKey(window)) {
                latest.clear();
                List<SplittableRandom> random = IntStream.range(from, to)
                        .mapToObj(slice -> seed.at(slice).random())
                        .toList();
                latest.put(window, sampleTogether(List.copyOf(masks.subList(from, to)), random));
            }
            return latest.get(window).get(z - from);
        });
    }

    /** Each slice has its own random stream, so that overlapping windows give it the same noise. */
    private List<FloatTensor> sampleTogether(List<DraftMask> masks, List<SplittableRandom> random) {
        List<LabelMap> labels = masks.stream().map(DraftMask::labels).toList();
        int side = labels.get(0).width();
        List<State> states = new ArrayList<>();
        for (FloatTensor noise : noise(side, schedule.sigma(0), random)) {
            FloatTensor means =
                    conditions(List.of(masks.get(states.size()))).means().row(0);
            states.add(new State(0, means.plus(schedule.sigma(0), noise), means));
        }
        for (float sigma : schedule.sigmas()) {
            List<FloatTensor> denoised = coupling.blended(denoise(masks, states, sigma), labels, sigma);
            List<FloatTensor> noise = noise(side, sigma, random);
            for (int z = 0; z < states.size(); z++) {
                states.set(z, schedule.advance(states.get(z), denoised.get(z), noise.get(z)));
            }
        }
        return states.stream().map(State::images).toList();
    }

    private List<FloatTensor> noise(int side, double sigma, List<SplittableRandom> random) {
        List<FloatTensor> independent = random.stream()
                .map(ofSlice -> Diffusion.noise(ofSlice, 1, style.draft().channels(), side, side)
                        .row(0))
                .toList();
        return coupling.correlated(independent, sigma);
    }

    private List<FloatTensor> denoise(List<DraftMask> masks, List<State> states, float sigma) {
        List<FloatTensor> denoised = new ArrayList<>();
        for (int from = 0; from < masks.size(); from += SLICES_PER_PASS) {
            int to = Math.min(masks.size(), from + SLICES_PER_PASS);
            FloatTensor noisy = FloatTensor.stack(
                    states.subList(from, to).stream().map(State::images).toList());
            float[] sigmas = new float[to - from];
            Arrays.fill(sigmas, sigma);
            FloatTensor images = network.apply(
                            conditions(masks.subList(from, to)).with(noisy, sigmas))
                    .clipped();
            denoised.addAll(new LazyList<>(to - from, images::row));
        }
        return denoised;
    }

    /** Computed for each pass, because the one-hot masks of a whole volume can be large. */
    private NoisyBatch conditions(List<DraftMask> masks) {
        DraftStyle draft = style.draft();
        FloatTensor oneHot = FloatTensor.stack(masks.stream()
                .map(mask -> draft.adapted(mask.labels(), style.hasBodies()).oneHot())
                .toList());
        FloatTensor context = FloatTensor.stack(masks.stream()
                .map(mask -> draft.hasContext()
                        ? mask.context()
                        : SliceContext.none(mask.labels().width()))
                .toList());
        int[] styles = new int[masks.size()];
        Arrays.fill(styles, draft.index());
        return NoisyBatch.ofMeans(oneHot, context, styles, draft.bodyMeans());
    }
}
