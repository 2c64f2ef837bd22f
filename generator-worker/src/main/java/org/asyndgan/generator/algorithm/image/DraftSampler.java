package org.asyndgan.generator.algorithm.image;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.generator.algorithm.mask.DraftMask;
import org.asyndgan.imaging.image.SliceContext;
import org.asyndgan.nn.diffusion.DenoisingNetwork;
import org.asyndgan.nn.diffusion.Diffusion;
import org.asyndgan.nn.diffusion.NoiseSchedule;
import org.asyndgan.nn.diffusion.NoisyBatch;
import org.asyndgan.protocol.RunSettings;

/**
 * Samples the drafts of a sequence of masks in one style, a few masks at a time.
 *
 * <p>The noise of consecutive masks follows an autoregressive process, so that the slices of a volume show the same
 * anatomy although the network sees one at a time. Not thread-safe.
 */
public final class DraftSampler {

    /** The correlation of the noise in neighbouring slices, which suited spacings of 1 and 3 mm. */
    private static final double SLICE_CORRELATION = 0.9;

    /** Beyond this slice spacing in mm, the correlation decays exponentially. */
    private static final double THIN_SLICE = 3;

    /** Below this σ the rounds add fine texture, which real slices share less, so the correlation is halved. */
    private static final double FINE_SIGMA = 0.15;

    private final RunSettings run;
    private final DenoisingNetwork network;
    private final NoiseSchedule schedule;
    private final Style style;
    private final double correlation;
    private final SplittableRandom random;

    /** The latest mask's noise in each round, [1, C, H, W]; null before the first mask. */
    private final FloatTensor[] latestNoise;

    private DraftSampler(
            RunSettings run,
            DenoisingNetwork network,
            NoiseSchedule schedule,
            Style style,
            double correlation,
            Seed seed) {
        this.run = run;
        this.network = network;
        this.schedule = schedule;
        this.style = style;
        this.correlation = correlation;
        this.random = seed.random();
        this.latestNoise = new FloatTensor[schedule.rounds()];
    }

    /** Returns a sampler of unrelated images. */
    public static DraftSampler ofPictures(
            RunSettings run, DenoisingNetwork network, NoiseSchedule schedule, Style style, Seed seed) {
        return new DraftSampler(run, network, schedule, style, 0, seed);
    }

    /** Returns a sampler of the consecutive slices of one volume, at the run's slice spacing. */
    static DraftSampler ofVolume(
            RunSettings run, DenoisingNetwork network, NoiseSchedule schedule, Style style, Seed seed) {
        return new DraftSampler(run, network, schedule, style, StrictMath.pow(SLICE_CORRELATION, distance(run)), seed);
    }

    /** The distance between the run's slices for the purpose of their noise, which is 1 for all thin slices. */
    static double distance(RunSettings run) {
        return Math.max(1, run.image().sliceSpacing() / THIN_SLICE);
    }

    /**
     * Samples the next drafts.
     *
     * @return one image [C, S, S] in [-1, 1] per mask, where S is the draft's size
     */
    public List<FloatTensor> next(List<DraftMask> masks) {
        DraftStyle draft = style.draft();
        FloatTensor oneHot = FloatTensor.stack(masks.stream()
                .map(mask -> draft.adapted(mask.labels(), style.hasBodies()).oneHot())
                .toList());
        FloatTensor context = FloatTensor.stack(masks.stream()
                .map(mask -> draft.hasContext() ? mask.context() : SliceContext.none(run.draftSize()))
                .toList());
        int[] styles = new int[masks.size()];
        Arrays.fill(styles, draft.index());
        FloatTensor drafts = schedule.sample(
                network::denoise,
                NoisyBatch.ofMeans(oneHot, context, styles, draft.bodyMeans()),
                (round, sigma) -> noise(round, sigma, masks.size()));

        return IntStream.range(0, masks.size()).mapToObj(drafts::row).toList();
    }

    private FloatTensor noise(int round, double sigma, int count) {
        double kept = sigma > FINE_SIGMA ? correlation : correlation / 2;
        List<FloatTensor> rows = new ArrayList<>();
        for (int row = 0; row < count; row++) {
            FloatTensor fresh = Diffusion.noise(random, 1, run.channels(), run.draftSize(), run.draftSize());
            FloatTensor before = latestNoise[round];
            latestNoise[round] = before == null
                    ? fresh
                    : fresh.times(Math.sqrt(1 - kept * kept)).plus(kept, before);
            rows.add(latestNoise[round]);
        }
        return FloatTensor.concatRows(rows);
    }
}
