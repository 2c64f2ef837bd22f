package org.asyndgan.generator.algorithm.dataset;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.asyndgan.base.LazyList;
import org.asyndgan.generator.algorithm.mask.MaskLibrary;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.mask.MaskComparison;
import org.asyndgan.imaging.mask.MaskLimits;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteId;

/**
 * The cases of a synthetic data set, as {@link DatasetPlanner} plans them. They do not depend on the generator's weights.
 *
 * @param cases a view that reads each mask from the mask library
 * @param hasVolumes false if the cases are pictures or unrelated slices
 * @param comparison of the new masks with the real ones; without rows if the masks are real
 * @param limits those that every mask has passed; empty if the masks are real or unchecked
 * @param warnings what follows from a withheld slice order or from partial labels
 */
public record DatasetPlan(
        List<Case> cases,
        boolean hasVolumes,
        MaskComparison comparison,
        Optional<MaskLimits> limits,
        List<String> warnings) {

    /** Returns the plan of a run in which all these sites take part to the end. See {@link DatasetPlanner#plan}. */
    public static DatasetPlan of(RunSettings run, Map<SiteId, List<SharedMask>> sites) {
        MaskLibrary library = new MaskLibrary(run);
        Map<SiteId, Integer> images = new TreeMap<>();
        sites.forEach((site, shared) -> {
            library.addAll(site, shared);
            images.put(site, shared.size() / run.image().views());
        });
        return new DatasetPlanner(run, library, MaskProgress.NONE)
                .plan(run.weighting().weigh(images));
    }

    /** A view of the masks of the cases. */
    public List<CaseMask> masks() {
        return new LazyList<>(cases.size(), i -> cases.get(i).mask());
    }

    /**
     * One synthetic case.
     *
     * @param mask with the body class
     * @param style the site whose style its image has
     */
    public record Case(CaseMask mask, SiteId style) {}
}
