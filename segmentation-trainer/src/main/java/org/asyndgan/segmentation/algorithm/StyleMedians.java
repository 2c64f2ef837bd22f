package org.asyndgan.segmentation.algorithm;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.asyndgan.base.LazyList;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.intensity.ClassIntensities;
import org.asyndgan.imaging.intensity.SyntheticMedians;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;

/** The median intensities of a synthetic data set: in each site's style, and over all cases. */
public record StyleMedians(Map<SiteId, SyntheticMedians> byStyle, SyntheticMedians ofAll) {

    /** Reads a complete data set once. */
    public static StyleMedians of(SampleFile samples, RunSettings run) {
        List<List<TrainingSample>> volumes = samples.volumes();
        Map<Optional<SiteId>, List<List<TrainingSample>>> groups = new LinkedHashMap<>();
        int first = 0;
        for (List<TrainingSample> slices : volumes.isEmpty() ? LazyList.partition(samples.samples(), 1) : volumes) {
            groups.computeIfAbsent(samples.style(first), _ -> new ArrayList<>()).add(slices);
            first += slices.size();
        }

        Map<SiteId, SyntheticMedians> byStyle = new TreeMap<>();
        List<ClassIntensities.Case> all = new ArrayList<>();
        groups.forEach((style, cases) -> {
            ClassIntensities measured = volumes.isEmpty()
                    ? ClassIntensities.ofSamples(
                            new LazyList<>(cases.size(), i -> cases.get(i).getFirst()), run.dataset())
                    : ClassIntensities.ofCases(cases, run.dataset());
            style.ifPresent(site -> byStyle.put(site, SyntheticMedians.of(measured, /* isOwnStyle= */ true)));
            all.addAll(measured.cases());
        });
        return new StyleMedians(byStyle, SyntheticMedians.of(new ClassIntensities(all), /* isOwnStyle= */ false));
    }

    /** Those of the site's own style or, if no case has that, those of all cases. */
    public SyntheticMedians forSite(SiteId site) {
        return byStyle.getOrDefault(site, ofAll);
    }
}
