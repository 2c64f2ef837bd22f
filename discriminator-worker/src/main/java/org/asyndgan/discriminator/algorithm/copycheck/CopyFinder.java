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
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck.Alarm;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck.Kind;
import org.asyndgan.discriminator.algorithm.copycheck.ImageIndex.Match;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunSettings;

/** A site's real images at one size, with what unrelated patients reach at that size. Immutable. */
public final class CopyFinder {

    private static final int MAX_CALIBRATION_IMAGES = 256;
    private static final MaskUse NO_MASK = new MaskUse("", 0);
    private static final Resize GRID = new Resize(GreyGrid.SIDE, GreyGrid.SIDE);

    private final ComparedSize frame;
    private final ImageIndex index;
    private final Map<Integer, Calibration> calibrations = new TreeMap<>();

    /** Takes the arguments of an {@link ImageIndex}. */
    CopyFinder(
            RunSettings run,
            SharedMasks masks,
            List<String> patients,
            ComparedSize frame,
            Function<String, TrainingSample> wholeSamples) {
        this.frame = frame;
        this.index = new ImageIndex(run, masks, patients, frame, wholeSamples);
        List<MaskUse> uses = calibrationImages(masks);
        for (int channel : index.channels()) {
            double[] nearest = uses.stream()
                    .mapToDouble(use -> nearestOtherPatient(use, channel))
                    .toArray();
            calibrations.put(channel, Calibration.of(nearest));
        }
    }

    /** Returns a finder for {@link #findCopy}, which searches all of a site's training images. */
    public static CopyFinder forDataset(RunSettings run, SharedMasks masks) {
        return new CopyFinder(
                run, masks, masks.patients(), ComparedSize.whole(GreyGrid.SIDE), id -> onGrid(masks.clearedSample(id)));
    }

    /** Returns the real image that a whole sample of the run's finished data set copies, if any. */
    public Optional<Alarm> findCopy(TrainingSample sample) {
        return compare(onGrid(sample), NO_MASK).stream()
                .flatMap(finding -> finding.wholeCopy().stream())
                .findFirst();
    }

    private static TrainingSample onGrid(TrainingSample sample) {
        return sample.transformed(GRID::of, GRID::of);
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

    private double nearestOtherPatient(MaskUse use, int channel) {
        TrainingSample real = index.real(use.mask(), frame.place(use, Dihedral.IDENTITY));
        return index.matches(real, use, channel, Set.of(index.patientOf(use.mask()))).stream()
                .mapToDouble(Match::correlation)
                .max()
                .orElse(0);
    }

    /** Returns one finding for each channel in which any real image is similar. */
    List<Finding> compare(TrainingSample synthetic, MaskUse use) {
        List<Finding> findings = new ArrayList<>();
        for (int channel : index.channels()) {
            List<Match> matches = index.matches(synthetic, use, channel, Set.of());
            if (!matches.isEmpty()) {
                findings.add(new Finding(this, synthetic.image(), use.mask(), channel, matches));
            }
        }
        return findings;
    }

    /** Whether most real images are too empty to be compared, so that their copies would be missed. */
    public boolean skipsMostImages() {
        return index.skipsMostImages();
    }

    /** The real images that are closest to one channel of a synthetic image. */
    record Finding(CopyFinder finder, FloatTensor image, String mask, int channel, List<Match> matches) {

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
        boolean isWhole() {
            return finder.frame.patches() < 2;
        }

        /** The correlation from which the image counts: as a copy if it is whole, and otherwise as a match. */
        double threshold() {
            return isWhole() ? calibration().copyThreshold() : Calibration.MATCH;
        }

        Optional<Alarm> wholeCopy() {
            return closest().correlation() >= threshold()
                    ? Optional.of(alarm(Kind.COPY, closest(), threshold()))
                    : Optional.empty();
        }

        Alarm alarm(Kind kind, Match match, double threshold) {
            FloatTensor real = finder.index.real(match.mask(), match.place()).image();
            return new Alarm(kind, match.image(), match.correlation(), threshold, real.beside(image));
        }
    }
}
