package org.asyndgan.unet;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.prepared.CaseMemory;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.imaging.problem.DatasetException;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.unet.region.RegionSurvey;
import org.asyndgan.unet.region.TrainedRegion;

/**
 * The real samples of some sites at a run's scale. Maps are keyed by site and omit sites without samples.
 * The lists decode a sample at each access.
 *
 * @param trainingBySite {@code image.views} crops per training image, quantised to 8 bits like synthetic images
 * @param validationBySite samples for model selection; empty unless a manifest lists some
 * @param region that of the training cases
 */
public record SegmentationData(
        Map<String, List<TrainingSample>> trainingBySite,
        Map<String, List<TrainingSample>> validationBySite,
        Optional<TrainedRegion> region) {

    /**
     * Takes the held-out samples of all sites, and the training samples of the sites in {@code toTrainOn}.
     *
     * @param loader prepares the given cases, without body masks
     * @throws org.asyndgan.base.CodedException ADG-214 if there are test cases, but none has any foreground
     */
    public static SegmentationData of(
            RunSettings run,
            List<SiteFolder> sites,
            Collection<String> toTrainOn,
            Function<SiteFolder, SiteDataset> loader) {
        Map<String, List<TrainingSample>> training = new TreeMap<>();
        Map<String, List<TrainingSample>> tested = new TreeMap<>();
        Map<String, List<TrainingSample>> validation = new TreeMap<>();
        List<SiteDataset> trainedOn = new ArrayList<>();
        for (SiteFolder site : sites) {
            SiteDataset data = loader.apply(used(site, toTrainOn));
            validation.put(site.name(), data.validationSamples());
            tested.put(site.name(), data.testSamples());
            if (data.trainSize() > 0) {
                training.put(site.name(), windows(run, data));
                trainedOn.add(data);
            }
        }
        validation.values().removeIf(List::isEmpty);
        tested.values().removeIf(List::isEmpty);
        if (!tested.isEmpty() && LazyList.concat(tested.values()).stream().noneMatch(TrainingSample::hasForeground)) {
            throw new DatasetException(
                    ErrorCode.LABELS_UNUSABLE,
                    "The labels of the test images of " + String.join(", ", tested.keySet())
                            + " contain only background and cannot be scored. At least one must contain foreground."
                            + " Change the split.");
        }
        return new SegmentationData(training, validation, regionOf(run, trainedOn));
    }

    /** Measures the region that the training cases of these sites show. */
    public static Optional<TrainedRegion> regionOf(RunSettings run, List<SiteDataset> sites) {
        return RegionSurvey.of(
                run,
                () -> sites.stream()
                        .flatMap(site -> site.caseMasks(Split.TRAIN, run.image().sliceSpacing()).stream())
                        .toList());
    }

    private static SiteFolder used(SiteFolder site, Collection<String> toTrainOn) {
        return toTrainOn.contains(site.name()) ? site : site.only(Set.of(Split.VALIDATION, Split.TEST));
    }

    /** The same crops as a simulated site's discriminator sees, so that neither has more of the real images. */
    public static List<TrainingSample> windows(RunSettings run, SiteDataset site) {
        Seed seed = new Seed(run.seed()).at(site.site()).at("windows");
        int views = run.image().views();
        return new LazyList<>(
                site.trainSize() * views,
                i -> site.eightBitSample(
                        i / views,
                        seed.at((long) site.firstSlice(i / views) * views + i % views)
                                .value(),
                        new Crop(0, 0, run.image().size())));
    }

    /** Estimates from picture headers the heap that these sites need without a cache: all images plus the largest case's buffers. */
    public static long heapBytes(RunSettings run, List<SiteFolder> sites, Collection<String> toTrainOn) {
        long kept = 0;
        long reading = 0;
        for (SiteFolder site : sites) {
            CaseMemory memory = CaseMemory.of(used(site, toTrainOn), run.dataset());
            kept += memory.kept();
            reading = Math.max(reading, memory.reading());
        }
        return kept + reading;
    }

    public List<TrainingSample> validation(String site) {
        return validationBySite.getOrDefault(site, List.of());
    }

    /** The training samples of all sites, ordered by site name. */
    public List<TrainingSample> training() {
        return LazyList.concat(trainingBySite.values());
    }

    public List<TrainingSample> training(String site) {
        return trainingBySite.getOrDefault(site, List.of());
    }
}
