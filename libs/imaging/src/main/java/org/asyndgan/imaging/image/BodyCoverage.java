package org.asyndgan.imaging.image;

import java.util.Optional;

/**
 * How often the {@link BodyOutline} misses what a slice shows.
 *
 * @param slices number of slices that are not almost empty
 * @param missed number of those whose body covers less than half of the bright area
 */
public record BodyCoverage(int slices, int missed) {

    public static final BodyCoverage NONE = new BodyCoverage(0, 0);

    public BodyCoverage plus(BodyCoverage other) {
        return new BodyCoverage(slices + other.slices, missed + other.missed);
    }

    /** Returns a warning if more than a quarter of the slices are missed. */
    public Optional<String> warning(String site) {
        if (4 * missed <= slices) {
            return Optional.empty();
        }
        return Optional.of("Warning: the body masks of site " + site + " cover less than half of the bright area in "
                + missed + " of " + slices + " checked images, because narrow or uniform shapes are removed like text."
                + " If these are tissue, the synthetic images will lack them: use a run with --image-body=false, or"
                + " start the site with --withhold-body.");
    }
}
