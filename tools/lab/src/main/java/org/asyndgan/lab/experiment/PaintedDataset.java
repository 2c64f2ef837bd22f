package org.asyndgan.lab.experiment;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.asyndgan.base.Seed;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.privacy.SimulatedSecret;
import org.asyndgan.generator.algorithm.dataset.DatasetPlan;
import org.asyndgan.generator.algorithm.image.CaseRenderer;
import org.asyndgan.generator.algorithm.image.Painter;
import org.asyndgan.generator.algorithm.image.Style;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.nn.architecture.GeneratorArchitecture;
import org.asyndgan.nn.architecture.GeneratorKind;
import org.asyndgan.protocol.ClassStatistics;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.segmentation.algorithm.TrainingSet;

/** The baseline without a GAN: the masks and styles of AsynDGAN's data set, painted with the sites' statistics. */
final class PaintedDataset {

    private PaintedDataset() {}

    /** Returns the samples, quantised to 8 bits like generated ones. */
    static List<TrainingSample> of(RunSettings run, List<SiteDataset> sites) {
        Map<SiteId, List<SharedMask>> masks = new TreeMap<>();
        Map<SiteId, ClassStatistics> statistics = new TreeMap<>();
        for (SiteDataset images : sites) {
            SiteId site = new SiteId(images.site());
            SharedMasks shared = SharedMasks.of(run, images, SimulatedSecret.of(run.seed(), site));
            masks.put(site, shared.all());
            statistics.put(site, shared.measure(run));
        }
        // A mask may have a class that the site of its style lacks.
        ClassStatistics fallback = masks.keySet().stream()
                .sorted(Comparator.comparingInt(site -> -masks.get(site).size()))
                .map(statistics::get)
                .reduce(ClassStatistics::completedBy)
                .orElseThrow();
        Seed seed = new Seed(run.seed()).at(TrainingSet.PAINTED.name());
        var renderer = new CaseRenderer(
                run.with("generator.kind", GeneratorKind.REFINER), GeneratorArchitecture.Condition::painting);
        Map<SiteId, Style> styles = new TreeMap<>();
        masks.forEach((site, shared) -> {
            boolean hasBodies = run.image().body() && shared.stream().anyMatch(mask -> BodyMask.hasBody(mask.labels()));
            styles.put(site, new Style(site, new Painter(run.channels(), statistics.get(site), fallback), hasBodies));
        });
        DatasetPlan plan = DatasetPlan.of(run, masks);
        List<TrainingSample> samples = new ArrayList<>();
        for (int i = 0; i < plan.masks().size(); i++) {
            renderer.render(plan.masks().get(i), styles.get(plan.style(i)), seed.at(i))
                    .forEach(sample -> samples.add(sample.inEightBits()));
        }
        return samples;
    }
}
