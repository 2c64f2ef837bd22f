package org.asyndgan.generator.algorithm.folding;

import java.util.List;
import java.util.stream.Stream;
import org.asyndgan.protocol.FoldRecord.Fold;

/**
 * What the generator has folded from one site.
 *
 * @param gradients number of folded gradients
 * @param weight sum of their weights
 * @param influence sum of their norms after weighting
 * @param norms the norms of the latest gradients before weighting, oldest first
 */
public record Contribution(long gradients, double weight, double influence, List<Double> norms) {

    static final Contribution NONE = new Contribution(0, 0, 0, List.of());

    private static final int MAX_NORMS = 15;

    public Contribution {
        norms = List.copyOf(norms);
    }

    Contribution plus(Fold fold) {
        Stream<Double> kept = norms.stream().skip(norms.size() == MAX_NORMS ? 1 : 0);
        return new Contribution(
                gradients + 1,
                weight + fold.weight(),
                influence + fold.weight() * fold.norm(),
                Stream.concat(kept, Stream.of(fold.norm())).toList());
    }
}
