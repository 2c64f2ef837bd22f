package org.asyndgan.cli.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.secret.SimulatedSecret;
import org.asyndgan.imaging.dataset.CaseMemory;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.segmentation.evaluation.Html;
import org.asyndgan.segmentation.evaluation.Picture;

/** The real samples, by site, that a report compares the synthetic ones with. */
public record RealReferences(Map<String, List<TrainingSample>> bySite) {

    private static final int SYMMETRIES = 8;
    private static final int PICTURES = 8;
    private static final int SKIPPED_TIP = 2;
    private static final long MAX_BYTES = 512 << 20;

    /** Takes the images whose masks the sites of a local run have shared, or of large sites an evenly spaced part. */
    static RealReferences of(List<SiteDataset> sites, RunSettings run) {
        long bytes = sites.stream().mapToLong(SiteDataset::trainSize).sum()
                * run.image().views()
                * CaseMemory.bytesPerSample(run.dataset());
        Map<String, List<TrainingSample>> samples = new TreeMap<>();
        for (SiteDataset site : sites) {
            SharedMasks masks = SharedMasks.of(run, site, SimulatedSecret.of(run.seed(), new SiteId(site.site())));
            int count = countWithin(masks.count(), bytes);
            samples.put(
                    site.site(),
                    EvenlySpaced.of(masks.ids(), count).stream()
                            .map(masks::clearedSample)
                            .toList());
        }
        return new RealReferences(samples);
    }

    /** Takes these samples, or of large sites an evenly spaced part. */
    public static RealReferences of(Map<String, List<TrainingSample>> all, RunSettings run) {
        long bytes = LazyList.concat(all.values()).size() * CaseMemory.bytesPerSample(run.dataset());
        Map<String, List<TrainingSample>> samples = new TreeMap<>(all);
        samples.replaceAll((site, own) -> EvenlySpaced.of(own, countWithin(own.size(), bytes)));
        return new RealReferences(samples);
    }

    private static int countWithin(int count, long bytesOfAllSites) {
        return (int) Math.ceil(count * Math.min(1, (double) MAX_BYTES / bytesOfAllSites));
    }

    List<TrainingSample> samples() {
        return LazyList.concat(bySite.values());
    }

    /** Renders synthetic samples, each beside the most similar real one. */
    public String picturesBeside(List<TrainingSample> synthetic, RunSettings run) {
        List<Picture.Pair> pairs = new ArrayList<>();
        for (TrainingSample example : examplesOf(synthetic)) {
            Partner real = nearest(example.image());
            pairs.add(new Picture.Pair(real.sample(), example, "real one from " + real.site()));
        }
        return Html.note(
                        "Each synthetic image is shown beside the most similar real one, which is turned to match it."
                                + " They should be of the same kind, but not the same image. Below each image is its mask, which marks the classes to segment.")
                + Picture.sideBySide(pairs, run);
    }

    /** Picks at least one example per site, relying on the synthetic samples being ordered by site. */
    List<TrainingSample> examplesOf(List<TrainingSample> synthetic) {
        List<TrainingSample> examples = new ArrayList<>();
        double scale = (double) synthetic.size() / samples().size();
        int before = 0;
        for (List<TrainingSample> ofSite : bySite.values()) {
            int count = Math.min(ofSite.size(), Math.max(1, PICTURES / bySite.size()));
            for (int i = 0; i < count; i++) {
                int from = (int) (scale * (before + (i + 0.5) / count * ofSite.size()));
                // Most slices of a volume have an empty mask, and the first with a label show only its tip.
                examples.add(synthetic.subList(from, (int) Math.max(from, scale * (before + ofSite.size()))).stream()
                        .filter(one ->
                                one.labels().histogram()[0] < one.labels().size())
                        .limit(SKIPPED_TIP + 1)
                        .reduce((earlier, later) -> later)
                        .orElse(synthetic.get(from)));
            }
            before += ofSite.size();
        }
        return examples;
    }

    /** Returns the real image that, in any orientation, has the least Euclidean distance to the given one. */
    Partner nearest(FloatTensor image) {
        Partner best = null;
        List<FloatTensor> turned = IntStream.range(0, SYMMETRIES)
                .mapToObj(number -> new Dihedral(number).inverse().of(image))
                .toList();
        for (String site : bySite.keySet()) {
            for (TrainingSample sample : bySite.get(site)) {
                for (int number = 0; number < SYMMETRIES; number++) {
                    double distance =
                            turned.get(number).plus(-1, sample.image()).norm();
                    if (best == null || distance < best.distance) {
                        Dihedral turn = new Dihedral(number);
                        best = new Partner(
                                site, new TrainingSample(turn.of(sample.image()), turn.of(sample.labels())), distance);
                    }
                }
            }
        }
        return best;
    }

    record Partner(String site, TrainingSample sample, double distance) {}
}
