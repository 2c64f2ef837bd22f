package org.asyndgan.discriminator.algorithm.round;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.PatientMinimum;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.HeldOut;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.unet.SegmentationData;
import org.asyndgan.unet.region.TrainedRegion;

/**
 * A site's real data for the rounds.
 *
 * <p>A score may leave the site only if it covers five patients with foreground. A site with fewer test patients
 * borrows the rest from its training patients, up to half of them, and withholds those from its own U-Net. They have
 * taught the generator, so that score is marked as optimistic.
 *
 * @param training all training samples, without body masks
 * @param ownTraining those of the patients who are not borrowed
 * @param validation the samples that select the weights of the site's own U-Net
 * @param patients the number of training patients
 * @param borrowed the borrowed patients; their ids never leave the site
 * @param region that of the training cases, which only the site's own model files state
 */
public record RoundData(
        SiteFolder cases,
        List<TrainingSample> training,
        List<TrainingSample> ownTraining,
        List<TrainingSample> validation,
        int patients,
        Set<String> borrowed,
        Optional<TrainedRegion> region) {

    /** The data of a site that cannot read its files. */
    static final RoundData NONE =
            new RoundData(SiteFolder.EMPTY, List.of(), List.of(), List.of(), 0, Set.of(), Optional.empty());

    /** Divides the images that were loaded from these cases for a run. */
    public static RoundData of(RunSettings run, SiteFolder cases, SiteDataset images) {
        List<TrainingSample> training = withoutBody(run, SegmentationData.windows(run, images));
        Set<String> borrowed = borrowed(run, images);
        List<String> patients = images.casePatients(Split.TRAIN, 0);
        int[] own = IntStream.range(0, training.size())
                .filter(i -> !borrowed.contains(patients.get(i / run.image().views())))
                .toArray();
        return new RoundData(
                cases,
                training,
                new LazyList<>(own.length, i -> training.get(own[i])),
                withoutBody(run, images.validationSamples()),
                images.imagesByPatient().size(),
                borrowed,
                SegmentationData.regionOf(run, List.of(images)));
    }

    private static List<TrainingSample> withoutBody(RunSettings run, List<TrainingSample> samples) {
        return new LazyList<>(samples.size(), i -> {
            TrainingSample sample = samples.get(i);
            return new TrainingSample(sample.image(), withoutBody(run, sample.labels()), sample.unlabelled());
        });
    }

    private static LabelMap withoutBody(RunSettings run, LabelMap mask) {
        return run.image().body() ? BodyMask.removed(mask) : mask;
    }

    private static Set<String> borrowed(RunSettings run, SiteDataset images) {
        int lacking =
                PatientMinimum.COUNT - withForeground(run, images, Split.TEST).size();
        if (lacking <= 0) {
            return Set.of();
        }
        Set<String> candidates = withForeground(run, images, Split.TRAIN);
        return 2 * lacking > candidates.size()
                ? Set.of()
                : candidates.stream()
                        .sorted(Comparator.comparingDouble(HeldOut::rank))
                        .limit(lacking)
                        .collect(Collectors.toSet());
    }

    private static Set<String> withForeground(RunSettings run, SiteDataset images, Split split) {
        List<String> patients = images.casePatients(split, 0);
        List<CaseMask> masks = images.caseMasks(split, 0);
        Set<String> found = new TreeSet<>();
        for (int i = 0; i < masks.size(); i++) {
            LabelMap mask = withoutBody(run, masks.get(i).slice(0));
            if (mask.histogram()[0] < mask.size()) {
                found.add(patients.get(i));
            }
        }
        return found;
    }

    /** The site with the borrowed patients among its test cases. */
    SiteFolder withBorrowed() {
        return cases.withCases(cases.cases().stream()
                .map(files -> borrowed.contains(files.group()) ? files.with(Split.TEST) : files)
                .toList());
    }
}
