package org.asyndgan.lab.attack;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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
import org.asyndgan.segmentation.evaluation.TextTable;

/**
 * Measures both error rates of one site's {@link CopyCheck} in one stage of a run.
 *
 * <p>Other sites' real images stand in for a perfect generator, so every alarm about them is false. The copies are the
 * site's own images under a random mask, mirrored and {@link PlantedCopies#disguised}. Each image is compared once, and the simulated
 * runs resample these comparisons. Drafts count as answers at the last noise level, where the threshold is lowest.
 */
final class CopyCheckTrial {

    private static final int RUNS = 100;
    private static final List<String> HEADER = List.of(
            "stage",
            "strangers' images",
            "taken for copies",
            "single copies found, of 100",
            "closest stranger (threshold)",
            "honest runs paused, of 100",
            "runs with 50 % copies paused, of 100");

    private final RunSettings run;
    private final SharedMasks site;
    private final List<String> ids;
    private final CopyCheck check;
    private final boolean isDraft;
    private final SplittableRandom random;
    private final List<ComparedBatch> strangers = new ArrayList<>();
    private final List<ComparedBatch> copies = new ArrayList<>();

    private CopyCheckTrial(
            RunSettings run,
            PlantedCopies planted,
            CopyCheck check,
            List<SharedMasks> others,
            int strangersPerSite,
            boolean isDraft) {
        this.run = run;
        this.site = planted.site();
        this.ids = site.ids();
        this.check = check;
        this.isDraft = isDraft;
        this.random = new SplittableRandom(run.seed());
        for (SharedMasks other : others) {
            List<String> theirs = other.ids();
            int count = isWhole() ? Math.min(theirs.size(), strangersPerSite) : strangersPerSite;
            for (int i = 0; i < count; i++) {
                MaskUse use = use(randomMask());
                strangers.add(compare(use, image(other, theirs.get(i % theirs.size()), use)));
            }
        }
        for (int i = 0; i < PlantedCopies.COUNT; i++) {
            MaskUse source = use(planted.source(i));
            var claimed = new MaskUse(randomMask(), 0, source.top(), source.left());
            copies.add(compare(claimed, PlantedCopies.disguised(image(site, source.mask(), source), random)));
        }
    }

    /** Returns a row for each stage, and for each {@link DatasetSearchTrial}; none if the site has nothing to copy. */
    static TextTable table(RunSettings run, PlantedCopies planted, List<SharedMasks> others, int strangersPerSite) {
        if (planted.sources().isEmpty()) {
            return new TextTable(HEADER, List.of());
        }
        CopyCheck check =
                CopyCheck.of(CopyCheck.Mode.PAUSE, run, planted.site()).orElseThrow();
        List<List<String>> rows = new ArrayList<>(List.of(
                new CopyCheckTrial(run, planted, check, others, strangersPerSite, /* isDraft= */ true).row(),
                new CopyCheckTrial(run, planted, check, others, strangersPerSite, /* isDraft= */ false).row(),
                DatasetSearchTrial.of(run, planted, others, strangersPerSite, /* isStretched= */ false)
                        .row()));
        if (run.geometry().cropsDrafts()) {
            rows.add(DatasetSearchTrial.of(run, planted, others, strangersPerSite, /* isStretched= */ true)
                    .row());
        }
        return new TextTable(HEADER, rows);
    }

    private List<String> row() {
        return Stream.of(
                        isDraft ? "draft" : "refiner",
                        strangers.size(),
                        singleAlarms(strangers),
                        singleAlarms(copies),
                        closestStranger(),
                        pausedRuns(0),
                        pausedRuns(0.5))
                .map(Object::toString)
                .toList();
    }

    /** The highest correlation that a stranger reaches, with its threshold. */
    private String closestStranger() {
        CopyCheck fresh = check.restarted();
        strangers.forEach(fresh::judge);
        CopyCheck.Summary summary = fresh.summary();
        return String.format(Locale.ROOT, "%.2f (%.2f)", summary.closest(), summary.threshold());
    }

    /** How many of the images raise an alarm on their own. */
    private long singleAlarms(List<ComparedBatch> images) {
        return images.stream()
                .filter(image -> check.restarted().judge(image).isPresent())
                .count();
    }

    /** How many of {@link #RUNS} pause if this share of the images are copies, and the site gets all batches of the stage. */
    private long pausedRuns(double shareOfCopies) {
        return IntStream.range(0, RUNS).filter(i -> pauses(shareOfCopies)).count();
    }

    private boolean pauses(double shareOfCopies) {
        long images = isDraft
                ? run.draftSteps() * run.geometry().draftBatchShape()[0]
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

    private boolean isWhole() {
        return isDraft || !run.geometry().hasPatches();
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
                isDraft ? List.of(new NoiseLevel(NoiseLevel.COUNT - 1)) : List.of()));
    }
}
