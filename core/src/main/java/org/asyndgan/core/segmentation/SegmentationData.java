package org.asyndgan.core.segmentation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.asyndgan.base.Seed;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.imaging.dataset.CaseMemory;
import org.asyndgan.imaging.dataset.ClassTable;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.Split;
import org.asyndgan.imaging.dataset.TrainingSample;

/**
 * The real samples of some sites, prepared for a run's U-Nets. Maps are keyed by site and omit sites without samples.
 *
 * @param trainingBySite {@code image.views} patches per training image, quantised to 8 bits like synthetic images
 * @param validation samples for model selection; empty unless a manifest lists some
 * @param trainingHash a hash of the training images; never published
 */
public record SegmentationData(
        Map<String, List<TrainingSample>> trainingBySite,
        List<TrainingSample> validation,
        Map<String, List<TrainingSample>> test,
        ClassTable classes,
        String trainingHash) {

    /**
     * Loads the held-out samples of all sites and the training samples of the sites in {@code toTrainOn}.
     *
     * @throws org.asyndgan.imaging.dataset.DatasetException if a file does not fit the run
     */
    public static SegmentationData load(RunSettings run, List<SiteFolder> sites, Collection<String> toTrainOn) {
        Map<Integer, String> classNames = new TreeMap<>();
        sites.forEach(site -> site.classNames().forEach(classNames::putIfAbsent));
        ClassTable classes = new ClassTable(run.image().labels(), classNames);
        Map<String, List<TrainingSample>> training = new TreeMap<>();
        Map<String, List<TrainingSample>> test = new TreeMap<>();
        List<TrainingSample> validation = new ArrayList<>();
        List<String> hashes = new ArrayList<>();
        for (SiteFolder site : sites) {
            SiteDataset data = SiteDataset.load(site, classes, run.dataset());
            validation.addAll(data.validationSamples());
            if (data.testSize() > 0) {
                test.put(site.name(), data.testSamples());
            }
            if (data.trainSize() > 0 && toTrainOn.contains(site.name())) {
                training.put(site.name(), windows(run, data));
                hashes.add(data.fingerprint());
            }
        }
        return new SegmentationData(training, validation, test, classes, Integer.toHexString(hashes.hashCode()));
    }

    private static List<TrainingSample> windows(RunSettings run, SiteDataset site) {
        Seed seed = new Seed(run.seed()).at("windows");
        int views = run.image().views();
        return IntStream.range(0, site.trainSize() * views)
                .mapToObj(i -> site.sample(i / views, seed.at(i).value()).inEightBits())
                .toList();
    }

    /** Estimates from file headers the heap that {@link #load} needs: all samples plus the largest site's buffers. */
    public static long heapBytes(RunSettings run, List<SiteFolder> sites, Collection<String> toTrainOn) {
        long kept = 0;
        long reading = 0;
        for (SiteFolder site : sites) {
            CaseMemory memory = CaseMemory.of(site, run.dataset());
            int images =
                    toTrainOn.contains(site.name()) ? site.cases(Split.TRAIN).size() : 0;
            kept += memory.heldOut()
                    + CaseMemory.bytesPerSample(run.dataset()) * run.image().views() * images;
            reading = Math.max(reading, memory.loading());
        }
        return kept + reading;
    }

    /** The training samples of all sites, ordered by site name. */
    public List<TrainingSample> training() {
        return trainingBySite.values().stream().flatMap(List::stream).toList();
    }

    public List<TrainingSample> training(String site) {
        return trainingBySite.getOrDefault(site, List.of());
    }
}
