package org.asyndgan.base.method;

import java.util.List;
import java.util.stream.IntStream;

/** The standard deviations σ of the noise at which denoisers are asked and sampled. */
public final class NoiseLevels {

    private static final double MAX_SIGMA = 6;
    private static final double MIN_SIGMA = 0.025;
    private static final double RHO = 7;

    /** The levels with which drafts are learnt. */
    public static final List<Double> OF_DRAFTS = karras(12);

    private NoiseLevels() {}

    /** Returns levels from 6 down to 0.025 (Karras et al. 2022, equation 5, with ρ = 7). */
    public static List<Double> karras(int levels) {
        double first = StrictMath.pow(MAX_SIGMA, 1 / RHO);
        double last = StrictMath.pow(MIN_SIGMA, 1 / RHO);
        return IntStream.range(0, levels)
                .mapToObj(i -> StrictMath.pow(first + (last - first) * i / (levels - 1), RHO))
                .toList();
    }
}
