package org.asyndgan.core.convergence;

import java.util.Collections;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;

/**
 * Measurements of the previews of one generator step.
 *
 * @param change ‖f(t) - f(t')‖ / ‖f(t')‖ since the last step with previews, averaged over the probes; f are the
 *     {@link org.asyndgan.imaging.metric.RandomFeatures} of the image. Empty for the first previews
 * @param contrast mean {@link org.asyndgan.imaging.metric.MaskContrast} of each site's probes
 */
public record PreviewScore(long step, OptionalDouble change, Map<String, Double> contrast) {

    public PreviewScore {
        contrast = Collections.unmodifiableMap(new TreeMap<>(contrast));
    }
}
