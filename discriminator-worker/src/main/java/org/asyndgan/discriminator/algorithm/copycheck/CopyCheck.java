package org.asyndgan.discriminator.algorithm.copycheck;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.asyndgan.discriminator.algorithm.copycheck.CopyAlarm.Kind;
import org.asyndgan.discriminator.algorithm.copycheck.CopyFinder.Finding;
import org.asyndgan.discriminator.algorithm.copycheck.ImageIndex.Match;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SyntheticBatch;

/**
 * Detects synthetic images that copy one of the site's real training images.
 *
 * <p>Each image is compared with the real ones by an {@link ImageIndex}, and judged by what the site's patients reach
 * with each other ({@link Calibration}). There is one rule for each {@link Kind} of alarm.
 *
 * <p>A single patch is no evidence, because unrelated patients have some patches in common. The rate of matching patches
 * is therefore tested over the whole run, by a CUSUM test (Page 1954): S ← max(0, S + {@link Calibration#evidence}),
 * with an alarm at S ≥ 20. There is one sum for all patches, and one for those of each patient's masks. If n patches
 * match independently and at most at the calibrated rate, the probability of an alarm is below 2 n e⁻²⁰ per channel,
 * which is 0.00005 for n = 10,000.
 *
 * <p>For a draft batch, the denoiser's answers are compared with the whole real images at the draft's size. Only single
 * copies count there, because an honest centre sends the same mask once per noise level.
 *
 * <p>See docs/privacy.md for the check's limits, and docs/experiments.md for its error rates.
 *
 * <p>Deterministic. Not thread-safe.
 */
public final class CopyCheck {

    private static final double MAX_EVIDENCE = 20;

    /** Above this σ, a denoiser's answer is the mean of many images that the noise could hide. */
    private static final double STRONG_NOISE = 0.25;

    /** Number of recent similar images for one mask that raises an alarm. Uniform mask use averages at most 2. */
    private static final int CONVERGING_IMAGES = 16;

    private final RunSettings run;
    private final SharedMasks masks;

    private final CopyFinder ofPatches;

    /** Built at the first draft batch unless it is given, and shared with restarted checks. */
    private final AtomicReference<CopyFinder> ofDrafts;

    /** The CUSUM sums that are above 0. */
    private final Map<String, Double> evidence = new HashMap<>();

    /** Number of similar images per view. With n masks, the counts are halved after every n checked images. */
    private final Map<String, Integer> resemblances = new HashMap<>();

    private long images;
    private long alarms;
    private double closest;
    private double threshold = Calibration.MATCH;

    private CopyCheck(RunSettings run, SharedMasks masks, CopyFinder ofPatches, AtomicReference<CopyFinder> ofDrafts) {
        this.run = run;
        this.masks = masks;

        this.ofPatches = ofPatches;
        this.ofDrafts = ofDrafts;
    }

    /**
     * Indexes the real images and calibrates the check on them, in time and memory linear in the number of masks.
     *
     * @return empty if the mode is {@link Mode#OFF}
     */
    public static Optional<CopyCheck> of(Mode mode, RunSettings run, SharedMasks masks) {
        if (mode == Mode.OFF) {
            return Optional.empty();
        }
        var ofPatches = new CopyFinder(run, masks, ComparedSize.ofPatches(run), masks::wholeSample);
        return Optional.of(new CopyCheck(run, masks, ofPatches, new AtomicReference<>()));
    }

    /** Takes a finder {@link CopyFinder#forDrafts} now, so that the first draft batch need not wait for one. */
    public void prepareForDrafts(Supplier<CopyFinder> finder) {
        if (ofDrafts.get() == null) {
            ofDrafts.set(finder.get());
        }
    }

    /** Returns a check that shares this one's index and calibration, but has seen no batch. */
    public CopyCheck restarted() {
        return new CopyCheck(run, masks, ofPatches, ofDrafts);
    }

    /**
     * Checks all images of a batch and counts them in the {@link #summary}.
     *
     * @param batch a batch that the discriminator accepts, or a draft batch with the denoised images
     * @return the alarm with the highest correlation, if there is any
     */
    public Optional<CopyAlarm> check(SyntheticBatch batch) {
        Optional<CopyAlarm> alarm = judge(compare(batch));
        alarms += alarm.isPresent() ? 1 : 0;
        return alarm;
    }

    /** Checks a replayed batch, to rebuild the {@link State}. Returns whether the site may answer it. */
    public boolean passesAgain(SyntheticBatch batch) {
        return judge(compare(batch)).isEmpty();
    }

    /** The costly half of a {@link #check}. Its result does not depend on earlier batches. */
    public ComparedBatch compare(SyntheticBatch batch) {
        if (batch.isDraft()) {
            prepareForDrafts(() -> CopyFinder.forDrafts(run, masks));
        }
        CopyFinder finder = batch.isDraft() ? ofDrafts.get() : ofPatches;
        List<TrainingSample> samples =
                batch.isDraft() ? masks.draftSamplesOf(batch.masks(), batch.images()) : masks.samplesOf(batch);
        List<List<Finding>> rows = new ArrayList<>();
        for (int row = 0; row < batch.size(); row++) {
            List<Finding> findings =
                    finder.compare(samples.get(row), batch.masks().get(row));
            boolean isAverage = batch.isDraft() && batch.noise().get(row).sigma() > STRONG_NOISE;
            rows.add(isAverage ? findings.stream().map(Finding::asAverage).toList() : findings);
        }
        return new ComparedBatch(batch.isDraft(), rows);
    }

    /** The other half of a {@link #check}: adds a batch to the evidence of the run. */
    public Optional<CopyAlarm> judge(ComparedBatch batch) {
        List<CopyAlarm> raised = new ArrayList<>();
        for (List<Finding> row : batch.rows) {
            for (Finding finding : row) {
                if (finding.closest().correlation() > closest) {
                    closest = finding.closest().correlation();
                    threshold = finding.threshold();
                }
                Optional<CopyAlarm> copy =
                        finding.countsAsWhole() ? finding.copyFrom(finding.threshold()) : testMatchRate(finding);
                copy.or(() -> batch.isDraft ? Optional.empty() : testConvergence(finding))
                        .ifPresent(raised::add);
            }
            // Draft batches must not let the centre clear the counts.
            if (!batch.isDraft && ++images % masks.count() == 0) {
                resemblances.replaceAll((id, count) -> count / 2);
                resemblances.values().removeIf(count -> count == 0);
            }
        }
        return raised.stream().max(Comparator.comparingDouble(CopyAlarm::correlation));
    }

    private Optional<CopyAlarm> testMatchRate(Finding finding) {
        Match match = finding.closest();
        boolean isMatch = match.correlation() >= Calibration.MATCH;
        boolean overall = addEvidence(finding, "all", isMatch);
        boolean ofPatient = addEvidence(
                finding,
                "patient " + finding.patient(),
                isMatch && match.patient().equals(finding.patient()));
        return overall || ofPatient
                ? Optional.of(finding.alarm(Kind.MATCH_RATE, match, Calibration.MATCH))
                : Optional.empty();
    }

    /** Returns whether the sum has reached its limit. It then starts again, for a site that is resumed. */
    private boolean addEvidence(Finding finding, String subject, boolean isMatch) {
        String key = subject + "/" + finding.channel();
        double sum = evidence.merge(key, finding.calibration().evidence(isMatch), Double::sum);
        if (sum <= 0 || sum >= MAX_EVIDENCE) {
            evidence.remove(key);
        }
        return sum >= MAX_EVIDENCE;
    }

    private Optional<CopyAlarm> testConvergence(Finding finding) {
        double limit = finding.calibration().resemblanceThreshold();
        Optional<Match> own = finding.matches().stream()
                .filter(match -> match.mask().equals(finding.mask()) && match.correlation() >= limit)
                .findAny();
        String view = finding.mask() + "/" + finding.channel();
        if (own.isEmpty() || resemblances.merge(view, 1, Integer::sum) < CONVERGING_IMAGES) {
            return Optional.empty();
        }
        resemblances.remove(view);
        return Optional.of(finding.alarm(Kind.CONVERGENCE, own.get(), limit));
    }

    public State state() {
        return new State(images, Map.copyOf(resemblances), Map.copyOf(evidence));
    }

    public void restore(State state) {
        images = state.images();
        resemblances.clear();
        resemblances.putAll(state.resemblances());
        evidence.clear();
        evidence.putAll(state.evidence());
    }

    /** Whether most images are too empty to be compared, as after a run has shrunk them. Needs no index. */
    public static boolean wouldSkipMostImages(RunSettings run, SharedMasks masks) {
        return ImageIndex.wouldSkipMostImages(run, masks);
    }

    public CopyCheckStatus status() {
        if (alarms > 0) {
            return CopyCheckStatus.ALARM;
        }
        return ofPatches.skipsMostImages() ? CopyCheckStatus.OFF : CopyCheckStatus.NO_ALARM;
    }

    /** Returns the results of all checks that this instance has made so far. */
    public Summary summary() {
        return new Summary(images, alarms, closest, threshold);
    }

    /** What a site does about an alarm. */
    public enum Mode {
        /** Refuses the batch and pauses until an operator resumes the site. */
        PAUSE,
        /** Disables the check. */
        OFF
    }

    /**
     * The results of a check so far.
     *
     * @param images synthetic images checked, without those of draft batches
     * @param alarms batches that raised an alarm
     * @param closest highest correlation of a synthetic image with a real one, in [0, 1]
     * @param threshold correlation at or above which that image counts: as a copy if it is whole, or else as a match
     */
    public record Summary(long images, long alarms, double closest, double threshold) {}

    /**
     * What the check has gathered in a run. Snapshots hold it, so that a reconnection does not reset it.
     *
     * @param resemblances recent similar images, by mask and channel
     * @param evidence the sums of the test of the match rate
     */
    public record State(long images, Map<String, Integer> resemblances, Map<String, Double> evidence) {
        public static final State INITIAL = new State(0, Map.of(), Map.of());
    }

    /** The real images that are closest to each image of a batch. */
    public static final class ComparedBatch {

        private final boolean isDraft;
        private final List<List<Finding>> rows;

        private ComparedBatch(boolean isDraft, List<List<Finding>> rows) {
            this.isDraft = isDraft;
            this.rows = rows;
        }
    }
}
