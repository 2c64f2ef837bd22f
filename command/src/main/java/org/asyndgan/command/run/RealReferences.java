package org.asyndgan.command.run;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.command.plan.LocalData;
import org.asyndgan.core.protocol.MaskUse;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.core.site.LocalSite;
import org.asyndgan.core.site.MaskSource;
import org.asyndgan.core.site.SharedMasks;
import org.asyndgan.experiment.Html;
import org.asyndgan.experiment.Picture;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.metric.MaskContrast;

/** The real pairs that a report compares synthetic ones with, by site. */
record RealReferences(Map<String, List<TrainingSample>> bySite) {

    private static final int SYMMETRIES = 8;
    private static final int MAX_MEASURED = 32;
    private static final int PICTURES = 8;

    /** The windows whose masks the sites of a local run have shared. */
    static RealReferences of(LocalData data, RunSettings run) {
        Map<String, List<TrainingSample>> pairs = new TreeMap<>();
        for (SiteFolder site : data.sites()) {
            byte[] secret = LocalSite.secretOf(run.seed(), new SiteId(site.name()));
            SharedMasks masks = SharedMasks.of(run, data.load(site, run), MaskSource.OWN, secret);
            pairs.put(
                    site.name(),
                    masks.ids().stream()
                            .map(id -> masks.pair(new MaskUse(id, 0)))
                            .toList());
        }
        return new RealReferences(pairs);
    }

    List<TrainingSample> pairs() {
        return bySite.values().stream().flatMap(List::stream).toList();
    }

    /** The mean {@link MaskContrast} of each site's images. */
    Map<String, Double> contrast() {
        Map<String, Double> means = new TreeMap<>();
        bySite.forEach((site, pairs) -> pairs.stream()
                .flatMapToDouble(pair -> MaskContrast.of(pair.image(), pair.labels()).stream())
                .limit(MAX_MEASURED)
                .average()
                .ifPresent(mean -> means.put(site, mean)));
        return means;
    }

    /** A section of a page: some released pairs, each above the real image with the most similar mask. */
    String picturesBeside(List<TrainingSample> release) {
        List<TrainingSample> shown = examplesOf(release);
        List<Partner> real = shown.stream().map(pair -> nearest(pair.labels())).toList();
        Map<String, List<String>> rows = new LinkedHashMap<>();
        rows.put("mask", shown.stream().map(pair -> Picture.of(pair.labels())).toList());
        rows.put(
                "synthetic",
                shown.stream()
                        .map(pair -> Picture.of(pair.image(), "synthetic"))
                        .toList());
        rows.put(
                "real",
                real.stream().map(one -> Picture.of(one.image(), "real")).toList());
        rows.put("site", real.stream().map(one -> Html.escaped(one.site())).toList());
        return Html.heading("Synthetic images, and the real ones with the most similar masks") + Html.pictures(rows);
    }

    /** At least one of each site: a release draws the sites' masks one site after the other. */
    List<TrainingSample> examplesOf(List<TrainingSample> release) {
        List<TrainingSample> examples = new ArrayList<>();
        double scale = (double) release.size() / pairs().size();
        int before = 0;
        for (List<TrainingSample> own : bySite.values()) {
            int count = Math.min(own.size(), Math.max(1, PICTURES / bySite.size()));
            for (int i = 0; i < count; i++) {
                examples.add(release.get((int) (scale * (before + (i + 0.5) / count * own.size()))));
            }
            before += own.size();
        }
        return examples;
    }

    /** The real image whose mask overlaps this one most, in any orientation. */
    Partner nearest(LabelMap mask) {
        Partner best = null;
        for (String site : bySite.keySet()) {
            for (TrainingSample pair : bySite.get(site)) {
                for (int number = 0; number < SYMMETRIES; number++) {
                    Dihedral symmetry = new Dihedral(number);
                    double overlap = overlap(mask, symmetry.of(pair.labels()));
                    if (best == null || overlap > best.overlap) {
                        best = new Partner(site, symmetry.of(pair.image()), overlap);
                    }
                }
            }
        }
        return best;
    }

    /** Intersection over union of the classes above 0. */
    private static double overlap(LabelMap a, LabelMap b) {
        int same = 0;
        int any = 0;
        for (int p = 0; p < a.size(); p++) {
            if (a.at(p) + b.at(p) > 0) {
                any++;
                same += a.at(p) == b.at(p) ? 1 : 0;
            }
        }
        return any == 0 ? 1 : (double) same / any;
    }

    record Partner(String site, FloatTensor image, double overlap) {}
}
