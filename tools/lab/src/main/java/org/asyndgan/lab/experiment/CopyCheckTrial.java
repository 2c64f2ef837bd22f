package org.asyndgan.lab.experiment;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck.ComparedBatch;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.NoiseLevel;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SyntheticBatch;

/**
 * Measures both error rates of one site's {@link CopyCheck} in one stage of a run.
 *
 * <p>Other sites' real images stand in for a perfect generator, so every alarm about them is false. The copies are the
 * site's own images under a random mask: mirrored, shifted by up to 3/64 of their side, reduced to 80 % contrast,
 * brightened, and with Gaussian noise of 2.5 % of the intensity range. Each image is compared once, and the simulated
 * runs resample these comparisons. Drafts count as answers at the last noise level, where the threshold is lowest.
 */
final class CopyCheckTrial {

    static final int RUNS = 100;
    static final int COPIES = 100;
    private static final int STRANGER_PATCHES = 1000;

    private final RunSettings run;
    private final SharedMasks site;
    private final List<String> ids;
    private final CopyCheck check;
    private final boolean isDraft;
    private final SplittableRandom random;
    private final List<ComparedBatch> strangers = new ArrayList<>();
    private final List<ComparedBatch> copies = new ArrayList<>();

    CopyCheckTrial(RunSettings run, SharedMasks site, CopyCheck check, List<SharedMasks> others, boolean isDraft) {
        this.run = run;
        this.site = site;
        this.ids = site.ids();
        this.check = check;
        this.isDraft = isDraft;
        this.random = new SplittableRandom(run.seed());
        for (SharedMasks other : others) {
            List<String> theirs = other.ids();
            int count = isWhole() ? theirs.size() : STRANGER_PATCHES / others.size();
            for (int i = 0; i < count; i++) {
                MaskUse use = use(randomMask());
                strangers.add(compare(use, image(other, theirs.get(i % theirs.size()), use)));
            }
        }
        for (int i = 0; i < COPIES; i++) {
            MaskUse source = use(ids.get(i % ids.size()));
            var claimed = new MaskUse(randomMask(), 0, source.top(), source.left());
            copies.add(compare(claimed, disguised(image(site, source.mask(), source))));
        }
    }

    int strangers() {
        return strangers.size();
    }

    /** The highest correlation that a stranger reaches, with its threshold. */
    CopyCheck.Summary closestStranger() {
        CopyCheck fresh = check.restarted();
        strangers.forEach(fresh::judge);
        return fresh.summary();
    }

    /** How many of the {@link #COPIES} raise an alarm on their own. */
    long singleCopiesFound() {
        return copies.stream()
                .filter(copy -> check.restarted().judge(copy).isPresent())
                .count();
    }

    /** How many strangers the check of a finished data set would take for copies. For whole images only. */
    long strangersReported() {
        return strangers.stream().filter(ComparedBatch::hasWholeCopy).count();
    }

    /** How many of the {@link #COPIES} it would find. */
    long copiesReported() {
        return copies.stream().filter(ComparedBatch::hasWholeCopy).count();
    }

    /** How many of {@link #RUNS} pause if this share of the images are copies, and the site gets all batches of the stage. */
    long pausedRuns(double shareOfCopies) {
        return IntStream.range(0, RUNS).filter(i -> pauses(shareOfCopies)).count();
    }

    private boolean pauses(double shareOfCopies) {
        long images = isDraft
                ? run.draftSteps() * run.draftBatchShape()[0]
                : (run.steps() - run.draftSteps()) * run.batchSize();
        CopyCheck fresh = check.restarted();
        for (long i = 0; i < images; i++) {
            List<ComparedBatch> source = random.nextDouble() < shareOfCopies ? copies : strangers;
            if (fresh.judge(source.get(random.nextInt(source.size()))).isPresent()) {
                return true;
            }
        }
        return false;
    }

    boolean isWhole() {
        return isDraft || !run.hasPatches();
    }

    private String randomMask() {
        return ids.get(random.nextInt(ids.size()));
    }

    private MaskUse use(String mask) {
        return isDraft
                ? new MaskUse(mask, Dihedral.LEFT_RIGHT.element())
                : site.randomUse(mask, Dihedral.LEFT_RIGHT, random);
    }

    private FloatTensor image(SharedMasks source, String mask, MaskUse place) {
        return isDraft
                ? new Dihedral(place.flip()).of(source.draftSample(mask).image())
                : source.sample(new MaskUse(mask, place.flip(), place.top(), place.left()))
                        .image();
    }

    private ComparedBatch compare(MaskUse use, FloatTensor image) {
        return check.compare(new SyntheticBatch(
                new BatchId(site.site(), 0),
                GeneratorVersion.INITIAL,
                List.of(use),
                FloatTensor.stack(List.of(image)),
                isDraft ? List.of(new NoiseLevel(NoiseLevel.ROUNDS - 1)) : List.of()));
    }

    private FloatTensor disguised(FloatTensor image) {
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
        return FloatTensor.adopt(values, image.shape());
    }
}
