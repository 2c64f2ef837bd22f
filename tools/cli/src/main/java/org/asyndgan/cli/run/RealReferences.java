package org.asyndgan.cli.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Progress;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.secret.SimulatedSecret;
import org.asyndgan.imaging.dataset.CaseMemory;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteShare;
import org.asyndgan.segmentation.evaluation.Html;
import org.asyndgan.segmentation.evaluation.Picture;

/** The real samples, by site, that a report compares the synthetic ones with. */
public record RealReferences(Map<String, List<TrainingSample>> bySite) {

    private static final int SYMMETRIES = 8;
    private static final int PICTURES = 8;
    private static final int PICTURES_PER_SITE = 4;
    private static final String NOTE =
            "Each synthetic image is shown beside the most similar real one, which is turned to match it."
                    + " They should be of the same kind, but not the same image. Below each image is its mask, which marks the classes to segment.";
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
        return Html.note(NOTE) + row(examplesOf(synthetic, PICTURES), run);
    }

    /** Like {@link #picturesBeside}, with a row for each site. The shares are those of the samples' run. */
    String picturesBySite(List<TrainingSample> synthetic, Map<SiteId, SiteShare> shares, RunSettings run) {
        var html = new StringBuilder(Html.note(NOTE));
        partsOf(synthetic, shares)
                .forEach((site, part) -> html.append(
                        "<h3>Cases for site " + site + "</h3>" + row(examplesOf(part, PICTURES_PER_SITE), run)));
        return html.toString();
    }

    /** Samples name no site, but they are ordered by site, and each site has about its share of them. */
    static Map<SiteId, List<TrainingSample>> partsOf(List<TrainingSample> synthetic, Map<SiteId, SiteShare> shares) {
        Map<SiteId, List<TrainingSample>> parts = new TreeMap<>();
        double end = 0;
        for (SiteId site : new TreeSet<>(shares.keySet())) {
            int start = (int) Math.round(end);
            end += shares.get(site).dataset() * synthetic.size();
            parts.put(site, synthetic.subList(start, (int) Math.round(end)));
        }
        parts.values().removeIf(List::isEmpty);
        return parts;
    }

    private String row(List<TrainingSample> examples, RunSettings run) {
        List<Picture.Pair> pairs = new ArrayList<>();
        Progress.forEach("examples matched with real images", examples, example -> {
            Partner real = nearest(example.image());
            pairs.add(new Picture.Pair(real.sample(), example, "real one from " + real.site()));
        });
        return Picture.sideBySide(pairs, run);
    }

    /** Picks evenly spaced examples. Most slices of a volume have an empty mask, so those with a label are preferred. */
    static List<TrainingSample> examplesOf(List<TrainingSample> synthetic, int count) {
        List<Integer> labelled = IntStream.range(0, synthetic.size())
                .filter(i -> synthetic.get(i).hasForeground())
                .boxed()
                .toList();
        return EvenlySpaced.of(
                labelled.isEmpty() ? synthetic : new LazyList<>(labelled.size(), i -> synthetic.get(labelled.get(i))),
                count);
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
