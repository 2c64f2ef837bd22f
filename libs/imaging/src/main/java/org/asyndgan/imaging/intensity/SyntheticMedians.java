package org.asyndgan.imaging.intensity;

import java.util.Map;
import java.util.stream.Collectors;

/**
 * What a site needs to know of a synthetic data set, to compare its intensities with the real ones.
 *
 * @param isOwnStyle whether these are the cases in the site's own style; otherwise they are all cases
 */
public record SyntheticMedians(Map<ClassChannel, Median> medians, boolean isOwnStyle) {

    public static final SyntheticMedians NONE = new SyntheticMedians(Map.of(), false);

    public SyntheticMedians {
        medians = Map.copyOf(medians);
    }

    public static SyntheticMedians of(ClassIntensities cases, boolean isOwnStyle) {
        return new SyntheticMedians(
                cases.summaries().entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey,
                                one -> new Median(
                                        one.getValue().median(), one.getValue().cases()))),
                isOwnStyle);
    }

    /**
     * A median in the unit of {@link ClassIntensities}.
     *
     * @param cases the number of synthetic cases that have the class
     */
    public record Median(double value, int cases) {

        public Median {
            if (!Double.isFinite(value) || cases < 1) {
                throw new IllegalArgumentException(
                        "A median of " + value + " over " + cases + " cases must be finite, and cover at least 1 case");
            }
        }
    }
}
