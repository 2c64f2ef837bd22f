package org.asyndgan.nn.loss;

import java.util.List;
import java.util.Map;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.graph.Value;

/**
 * The {@link DiceCeLoss} for images in which some classes are not annotated (the marginal loss of Shi et al. 2021).
 *
 * <p>The pixels of such a class are labelled as its <i>host</i>, usually the background. Its probability is therefore
 * added to the host's.
 *
 * @param hosts for each image, the host of each class that is not annotated; a host is itself annotated
 */
public record MarginalLoss(List<Map<Integer, Integer>> hosts) implements Loss {

    /**
     * Computes the loss of logits [B, K, H, W] and its gradient.
     *
     * @param classes the true class of each pixel, 0 … K − 1 or {@link DiceCeLoss#IGNORED}, in the order [B, H, W]
     * @param hosts as for the constructor, or empty if all images have all classes annotated
     */
    public static DiceCeLoss.Result evaluate(FloatTensor logits, int[] classes, List<Map<Integer, Integer>> hosts) {
        return DiceCeLoss.evaluate(new MarginalLoss(hosts), logits, classes);
    }

    @Override
    public Value of(LossInputs inputs) {
        Value probabilities = inputs.get(inputs.outputs().get(0)).softmax();
        if (!hosts.stream().allMatch(Map::isEmpty)) {
            probabilities = probabilities.mixChannels(inputs.constant(merges(probabilities.channels())));
        }
        return DiceCeLoss.ofProbabilities(probabilities, inputs);
    }

    /** Returns one matrix per image, [B, K · K, 1, 1], with 1 at (j, k) if class k is annotated as j. */
    private FloatTensor merges(int classes) {
        float[] merges = new float[hosts.size() * classes * classes];
        for (int row = 0; row < hosts.size(); row++) {
            for (int k = 0; k < classes; k++) {
                merges[(row * classes + hosts.get(row).getOrDefault(k, k)) * classes + k] = 1;
            }
        }
        return FloatTensor.adopt(merges, hosts.size(), classes * classes, 1, 1);
    }
}
