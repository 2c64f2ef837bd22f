package org.asyndgan.discriminator.algorithm.gradient;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.asyndgan.discriminator.algorithm.privacy.PrivacyPlan;
import org.asyndgan.protocol.PrivacyStatement;

/**
 * The DP-SGD parameters with which D is trained on real images.
 *
 * <p>The unit of privacy is an image or a patient. A step uses at most one sample per unit, however many views or
 * images the unit has.
 *
 * @param unit {@code image} or {@code patient}
 * @param units for each unit the indices of its training samples
 * @param expected expected number of units per step, B; the noisy sum is divided by this constant
 * @param noise σ, standard deviation of the noise; each unit's gradient is clipped to norm 1
 * @param epsilon the budget of all runs on these images
 * @param delta the δ of the budget
 */
public record DpSgdSettings(
        String unit, List<List<Integer>> units, int expected, double noise, double epsilon, double delta) {

    private static final double RARE = 1e-6;

    public DpSgdSettings {
        units = units.stream().map(List::copyOf).toList();
        if (expected < 1 || expected > units.size() || !(noise > 0 && Double.isFinite(noise))) {
            throw new IllegalArgumentException("privacy-batch " + expected + " must be from 1 to the " + units.size()
                    + " units, and the noise " + noise + " above 0");
        }
    }

    /**
     * Plans the minimum noise that keeps {@code steps} steps within an unspent budget.
     *
     * @param patients the patient of each training image; empty to protect single images
     * @param batch expected number of units per step, capped at the number of units
     * @throws IllegalArgumentException if no noise level is sufficient, or a number is out of range
     */
    public static DpSgdSettings plan(
            int images, List<String> patients, int batch, double epsilon, double delta, long steps) {
        Map<String, List<Integer>> units = new LinkedHashMap<>();
        for (int image = 0; image < images; image++) {
            String name = patients.isEmpty() ? Integer.toString(image) : patients.get(image);
            units.computeIfAbsent(name, first -> new ArrayList<>()).add(image);
        }
        int expected = Math.min(batch, units.size());
        double noise = new PrivacyPlan((double) expected / units.size(), epsilon, delta)
                .noiseFor(steps)
                .orElseThrow(() -> new IllegalArgumentException("No noise keeps " + steps + " steps within epsilon "
                        + epsilon + "; plan with ./asyndgan privacy plan"));
        String unit = patients.isEmpty() ? "image" : "patient";
        return new DpSgdSettings(unit, List.copyOf(units.values()), expected, noise, epsilon, delta);
    }

    public DpSgdSettings withNoise(double other) {
        return new DpSgdSettings(unit, units, expected, other, epsilon, delta);
    }

    /** The site's privacy statement after spending this ε. */
    public PrivacyStatement statement(double spent) {
        return new PrivacyStatement(unit, units.size(), epsilon, delta, noise, rate(), spent);
    }

    /** The parameters that D's weights depend on, as text. Excludes the budget, which may be raised during a run. */
    public String identity() {
        return units.size() + " units (" + unit + "), " + expected + " a step, noise " + noise;
    }

    /** The sampling probability q per unit and step. */
    public double rate() {
        return (double) expected / units.size();
    }

    /**
     * The padded batch size, which keeps a step's duration from revealing how many units were sampled. It is the
     * smallest size that is exceeded in at most one in a million steps.
     */
    int rows() {
        double q = rate();
        if (q == 1) {
            return units.size();
        }
        double ratio = q / (1 - q);
        double exactly = Math.pow(1 - q, units.size());
        double upTo = exactly;
        int count = 0;
        while (count < units.size() && (exactly == 0 || 1 - upTo > RARE)) {
            exactly *= (double) (units.size() - count) / (count + 1) * ratio;
            count++;
            upTo += exactly;
        }
        return count;
    }
}
