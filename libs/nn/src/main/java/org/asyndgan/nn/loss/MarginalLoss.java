package org.asyndgan.nn.loss;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;

/**
 * The {@link DiceCeLoss} for images in which some classes are not annotated (the marginal loss of Shi et al. 2021).
 *
 * <p>The pixels of such a class are labelled as its <i>host</i>, usually the background. Its probability is therefore added to
 * the host's: their logits are merged into log Σ exp z, and the gradient is divided in proportion to exp z.
 */
public final class MarginalLoss {

    private MarginalLoss() {}

    /**
     * Computes the loss of logits [B, K, H, W] and its gradient.
     *
     * @param hosts for each image, the host of each class that is not annotated; a host is itself annotated
     */
    public static DiceCeLoss.Result evaluate(FloatTensor logits, int[] classes, List<Map<Integer, Integer>> hosts) {
        if (hosts.stream().allMatch(Map::isEmpty)) {
            return DiceCeLoss.evaluate(logits, classes);
        }
        int count = logits.dim(1);
        int plane = logits.dim(2) * logits.dim(3);
        int[] shifts = IntStream.range(0, hosts.size() * count)
                .map(map -> plane * (hosts.get(map / count).getOrDefault(map % count, map % count) - map % count))
                .toArray();
        float[] merged = logits.toArray();
        for (int i = 0; i < merged.length; i++) {
            int host = i + shifts[i / plane];
            if (host != i) {
                merged[host] = (float)
                        (Math.max(merged[host], merged[i]) + Math.log1p(Math.exp(-Math.abs(merged[host] - merged[i]))));
                merged[i] = Float.NEGATIVE_INFINITY;
            }
        }
        DiceCeLoss.Result loss = DiceCeLoss.evaluate(FloatTensor.adopt(merged, logits.shape()), classes);
        float[] gradient = new float[merged.length];
        for (int i = 0; i < gradient.length; i++) {
            int host = i + shifts[i / plane];
            gradient[i] = (float) (loss.gradient().at(host) * Math.exp(logits.at(i) - merged[host]));
        }
        return new DiceCeLoss.Result(loss.value(), FloatTensor.adopt(gradient, logits.shape()));
    }
}
