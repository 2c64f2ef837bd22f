package org.asyndgan.experiment;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.core.generator.DatasetPlan;
import org.asyndgan.core.generator.References;
import org.asyndgan.core.painting.ClassStatistics;
import org.asyndgan.core.painting.Painter;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.protocol.SharedMask;
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.core.site.LocalSite;
import org.asyndgan.core.site.SharedMasks;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;

/** The baseline without a GAN: the masks and styles of AsynDGAN's data set, painted with the sites' statistics. */
final class PaintedDataset {

    private PaintedDataset() {}

    /** Returns the samples, quantised to 8 bits like generated ones. */
    static List<TrainingSample> of(RunSettings run, References references, List<SiteDataset> sites) {
        Map<SiteId, List<SharedMask>> masks = new TreeMap<>();
        Map<SiteId, ClassStatistics> statistics = new TreeMap<>();
        for (SiteDataset images : sites) {
            SiteId site = new SiteId(images.site());
            SharedMasks shared = SharedMasks.of(run, images, LocalSite.secretOf(run.seed(), site));
            masks.put(site, shared.all());
            statistics.put(site, shared.measure(run));
        }
        // A mask may have a class that the site of its style lacks.
        ClassStatistics fallback = masks.keySet().stream()
                .sorted(Comparator.comparingInt(site -> -masks.get(site).size()))
                .map(statistics::get)
                .reduce(ClassStatistics::completedBy)
                .orElseThrow();
        Seed seed = new Seed(run.seed()).at(TrainingSet.PAINTED);
        List<TrainingSample> samples = new ArrayList<>();
        DatasetPlan.of(run, masks)
                .render(
                        (labels, style, first) -> paint(
                                new Painter(run.channels(), statistics.get(style), fallback),
                                references,
                                labels,
                                seed.at(first)),
                        (first, painted) -> samples.addAll(painted));
        return samples;
    }

    private static List<TrainingSample> paint(Painter painter, References references, List<LabelMap> masks, Seed seed) {
        List<TrainingSample> samples = new ArrayList<>();
        for (LabelMap mask : masks) {
            Seed ofImage = seed.at(samples.size());
            FloatTensor image = painter.paint(references.fill(mask, ofImage), mask.classes(), ofImage)
                    .image();
            samples.add(new TrainingSample(image, mask).inEightBits());
        }
        return samples;
    }
}
