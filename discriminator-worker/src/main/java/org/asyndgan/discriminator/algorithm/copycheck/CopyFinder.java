package org.asyndgan.discriminator.algorithm.copycheck;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Parallel;
import org.asyndgan.base.Seed;
import org.asyndgan.discriminator.algorithm.copycheck.CopyAlarm.Kind;
import org.asyndgan.discriminator.algorithm.copycheck.ImageIndex.Match;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunSettings;

/** A site's real images at one size, with what unrelated patients reach at that size. Immutable. */
public final class CopyFinder {

    /** The correlation from which a whole image is a copy, whatever any calibration finds. Only a nearly empty image of a data set needs more. */
    public static final double MAX_THRESHOLD = 0.9;

    private static final int MAX_CALIBRATION_IMAGES = 256;
    private static final int MAX_EDGE_ROUNDS = 4;

    /** The correlation from which two real images probably show one person. */
    private static final double SAME_PATIENT = 0.7;

    private static final MaskUse NO_MASK = new MaskUse("", 0);

    private final ComparedSize frame;
    private final ImageIndex index;
    private final Map<Integer, Calibration> calibrations = new TreeMap<>();

    /** Builds an {@link ImageIndex} that leaves out as many edges as it needs to tell whole images of strangers apart. */
    CopyFinder(RunSettings run, SharedMasks masks, ComparedSize frame, Function<String, TrainingSample> wholeSamples) {

        this.frame = frame;
        var first = new ImageIndex(run, masks, frame, wholeSamples);
        // If no number of rounds helps, the resemblance is not that of an edge.
        this.index = IntStream.rangeClosed(1, MAX_EDGE_ROUNDS)
                .mapToObj(rounds -> new ImageIndex(first, rounds))
                .filter(built -> !frame.isWhole() || !built.hasSharedEdge())
                .findFirst()
                .orElse(first);
        List<MaskUse> uses = calibrationImages(masks);
        for (int channel : index.channels()) {
            double[] nearest = Parallel.map(
                            "real images compared",
                            uses,
                            Parallel.cores(),
                            use -> nearest(use, channel, Set.of(index.patientOf(use.mask()))))
                    .stream()
                    .mapToDouble(Double::doubleValue)
                    .toArray();
            calibrations.put(channel, Calibration.of(masks.imagesByPatient().size(), nearest));
        }
    }

    /** Returns a finder for whole images at the draft's size. */
    public static CopyFinder forDrafts(RunSettings run, SharedMasks masks) {
        return new CopyFinder(run, masks, ComparedSize.whole(run.geometry().draftSize()), masks::draftSample);
    }

    /** Like {@link #forDrafts}, but with central crops, because random ones would hide that two real images are alike. */
    public static CopyFinder forCentres(RunSettings run, SharedMasks masks) {
        return new CopyFinder(run, masks, ComparedSize.whole(run.geometry().draftSize()), masks::centredDraftSample);
    }

    /** Whether an image that was generated for one of the site's masks copies a real one. For a finder {@link #forDrafts}. */
    public boolean isCopy(TrainingSample draft, String mask) {
        return compare(draft, new MaskUse(mask, 0)).stream()
                .anyMatch(finding -> finding.wholeCopy().isPresent());
    }

    /** The highest correlation of such an image with a real one, in [0, 1], leaving out the patients of some masks. */
    public double closest(TrainingSample draft, String mask, List<String> withoutMasks) {
        Set<String> without = withoutMasks.stream().map(index::patientOf).collect(Collectors.toSet());
        return index.channels().stream()
                .flatMap(channel -> index.matches(draft, new MaskUse(mask, 0), channel, without).stream())
                .mapToDouble(Match::correlation)
                .max()
                .orElse(0);
    }

    /** The fraction of these masks' whole real images that resemble an image of a patient who has none of the masks. */
    public double shareResemblingOthers(List<String> masks) {
        Set<String> own = masks.stream().map(index::patientOf).collect(Collectors.toSet());
        List<String> sampled = EvenlySpaced.of(masks, MAX_CALIBRATION_IMAGES);
        long resembling = Parallel.map(
                        "real images compared",
                        sampled,
                        Parallel.cores(),
                        mask -> index.channels().stream()
                                .anyMatch(channel -> nearest(new MaskUse(mask, 0), channel, own) >= SAME_PATIENT))
                .stream()
                .filter(Boolean::booleanValue)
                .count();
        return (double) resembling / sampled.size();
    }

    /**
     * Returns the real image that each sample of the finished data set copies, if any. They have this finder's size. The search takes
     * one channel at a time, so that the index can keep the detail of more of its candidates.
     */
    List<Optional<CopyAlarm>> datasetCopies(List<TrainingSample> samples) {
        List<Optional<CopyAlarm>> copies = Collections.nCopies(samples.size(), Optional.empty());
        for (int channel : index.channels()) {
            List<Optional<CopyAlarm>> known = copies;
            copies = IntStream.range(0, samples.size())
                    .parallel()
                    .mapToObj(i -> known.get(i).or(() -> datasetCopy(samples.get(i), channel)))
                    .toList();
        }
        return copies;
    }

    /** A blank sample copies none. */
    private Optional<CopyAlarm> datasetCopy(TrainingSample sample, int channel) {
        FloatTensor image = sample.image();
        if (IntStream.range(0, image.size()).allMatch(i -> image.at(i) == image.at(0))) {
            return Optional.empty();
        }
        return compare(sample, NO_MASK, channel).flatMap(Finding::datasetCopy);
    }

    /** Evenly spaced images, or patches that are sampled as in a run. */
    private List<MaskUse> calibrationImages(SharedMasks masks) {
        List<String> ids = masks.idsOfCases().stream().flatMap(List::stream).toList();
        int count = (int) Math.min(MAX_CALIBRATION_IMAGES, ids.size() * frame.patches());
        List<MaskUse> uses = new ArrayList<>();
        for (long i = 0; i < count; i++) {
            String id = ids.get((int) (i * ids.size() / count));
            uses.add(
                    frame.isWhole()
                            ? new MaskUse(id, 0)
                            : masks.randomUse(id, Dihedral.IDENTITY, new Seed(i).random()));
        }
        return uses;
    }

    /** The highest correlation of one channel of a real image with those of other patients. */
    private double nearest(MaskUse use, int channel, Set<String> withoutPatients) {
        TrainingSample real = index.real(use.mask(), frame.place(use, Dihedral.IDENTITY));
        return index.matches(real, use, channel, withoutPatients).stream()
                .mapToDouble(Match::correlation)
                .max()
                .orElse(0);
    }

    /** Returns one finding for each channel in which any real image is similar. */
    List<Finding> compare(TrainingSample synthetic, MaskUse use) {
        return index.channels().stream()
                .flatMap(channel -> compare(synthetic, use, channel).stream())
                .toList();
    }

    private Optional<Finding> compare(TrainingSample synthetic, MaskUse use, int channel) {
        List<Match> matches = index.matches(synthetic, use, channel, Set.of());
        return matches.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Finding(this, synthetic.image(), use.mask(), channel, matches, /* isAverage= */ false));
    }

    /** Whether most real images are too empty to be compared, so that their copies would be missed. */
    public boolean skipsMostImages() {
        return index.skipsMostImages();
    }

    /**
     * The real images that are closest to one channel of a synthetic image.
     *
     * @param isAverage whether the image is a mean of many, which comes closer to every patient than a single image does
     */
    record Finding(
            CopyFinder finder, FloatTensor image, String mask, int channel, List<Match> matches, boolean isAverage) {

        Finding asAverage() {
            return new Finding(finder, image, mask, channel, matches, /* isAverage= */ true);
        }

        Calibration calibration() {
            return finder.calibrations.get(channel);
        }

        Match closest() {
            return Collections.max(matches, Comparator.comparingDouble(Match::correlation));
        }

        /** The patient whose mask the image was generated for. */
        String patient() {
            return finder.index.patientOf(mask);
        }

        /** A patch of more than half an image counts as whole, or the centre could avoid that rule by a few pixels. */
        boolean countsAsWhole() {
            return finder.frame.patches() < 2;
        }

        /** The correlation from which the image counts during a run: as a copy if it is whole, and otherwise as a match. */
        double threshold() {
            if (isAverage) {
                return MAX_THRESHOLD;
            }
            return countsAsWhole() ? calibration().pauseThreshold() : Calibration.MATCH;
        }

        Optional<CopyAlarm> wholeCopy() {
            return copyFrom(calibration().copyThreshold());
        }

        Optional<CopyAlarm> datasetCopy() {
            return matches.stream()
                    .filter(match -> match.correlation() >= datasetThreshold(match))
                    .max(Comparator.comparingDouble(Match::correlation))
                    .map(match -> alarm(Kind.COPY, match, datasetThreshold(match)));
        }

        private double datasetThreshold(Match match) {
            return calibration().datasetThreshold(match.content());
        }

        Optional<CopyAlarm> copyFrom(double threshold) {
            return closest().correlation() >= threshold
                    ? Optional.of(alarm(Kind.COPY, closest(), threshold))
                    : Optional.empty();
        }

        CopyAlarm alarm(Kind kind, Match match, double threshold) {
            FloatTensor real = finder.index.real(match.mask(), match.place()).image();
            return new CopyAlarm(kind, match.image(), match.correlation(), threshold, real.beside(image));
        }
    }
}
