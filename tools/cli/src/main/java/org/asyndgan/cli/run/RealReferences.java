package org.asyndgan.cli.run;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.privacy.SimulatedSecret;
import org.asyndgan.imaging.dataset.CaseMemory;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.segmentation.evaluation.Html;
import org.asyndgan.segmentation.evaluation.Picture;

/** The real samples, by site, that a report compares the synthetic ones with. */
record RealReferences(Map<String, List<TrainingSample>> bySite) {

    private static final int SYMMETRIES = 8;
    private static final int PICTURES = 8;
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
    static RealReferences of(Map<String, List<TrainingSample>> all, RunSettings run) {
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

    /** Renders a page section with synthetic samples, each above the most similar real image. */
    String picturesBeside(List<TrainingSample> synthetic, RunSettings run) {
        boolean isRgb = run.isRgb();
        List<TrainingSample> shown = examplesOf(synthetic);
        List<Partner> real =
                shown.stream().map(sample -> nearest(sample.image())).toList();
        Map<String, List<String>> rows = new LinkedHashMap<>();
        rows.put("mask", Picture.masksOf(shown, run));
        rows.put("synthetic", Picture.imagesOf(shown, isRgb, "synthetic"));
        rows.put(
                "real",
                real.stream().map(one -> Picture.of(one.image(), isRgb, "real")).toList());
        rows.put("site", real.stream().map(one -> Html.escaped(one.site())).toList());
        return Html.heading("Synthetic images, and the most similar real ones")
                + Html.pictures(rows)
                + Html.note("This page shows real images and masks. Do not publish it with the data set.");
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
                // Most slices of a volume have an empty mask.
                examples.add(synthetic.subList(from, (int) Math.max(from, scale * (before + ofSite.size()))).stream()
                        .filter(one ->
                                one.labels().histogram()[0] < one.labels().size())
                        .findFirst()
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
                        best = new Partner(site, new Dihedral(number).of(sample.image()), distance);
                    }
                }
            }
        }
        return best;
    }

    record Partner(String site, FloatTensor image, double distance) {}
}
