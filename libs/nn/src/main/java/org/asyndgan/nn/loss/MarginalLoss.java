package org.asyndgan.nn.loss;

import java.util.List;
import java.util.Map;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.graph.NamedTensors;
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

    private static final String LOGITS = "logits";

    /**
     * Computes the loss of logits [B, K, H, W] and its gradient.
     *
     * @param classes the true class of each pixel, 0 … K − 1 or {@link DiceCeLoss#IGNORED}, in the order [B, H, W]
     * @param hosts as for the constructor, or empty if all images have all classes annotated
     */
    public static DiceCeLoss.Result evaluate(FloatTensor logits, int[] classes, List<Map<Integer, Integer>> hosts) {
        if (logits.rank() != 4 || logits.dim(1) < 2 || classes.length != logits.size() / logits.dim(1)) {
            throw new IllegalArgumentException("Logits " + logits + " must be [B, K, H, W] with at least 2 classes"
                    + " and one label per pixel, but " + classes.length + " were given");
        }
        Loss.Result result = new MarginalLoss(hosts).evaluate(NamedTensors.of(LOGITS, logits), oneHot(classes, logits));
        return new DiceCeLoss.Result(result.value(), result.gradient().get(LOGITS));
    }

    @Override
    public Value of(LossInputs inputs) {
        Value probabilities = inputs.get(inputs.outputs().get(0)).softmax();
        if (!hosts.stream().allMatch(Map::isEmpty)) {
            probabilities = probabilities.mixChannels(inputs.constant(merges(probabilities.channels())));
        }
        return DiceCeLoss.ofProbabilities(probabilities, inputs);
    }

    private static FloatTensor oneHot(int[] classes, FloatTensor logits) {
        int count = logits.dim(1);
        int plane = logits.dim(2) * logits.dim(3);
        float[] target = new float[logits.size()];
        for (int pixel = 0; pixel < classes.length; pixel++) {
            if (classes[pixel] >= 0 && classes[pixel] < count) {
                target[(pixel / plane * count + classes[pixel]) * plane + pixel % plane] = 1;
            } else if (classes[pixel] != DiceCeLoss.IGNORED) {
                throw new IllegalArgumentException("Pixel " + pixel + " has class " + classes[pixel]
                        + ", but the logits are for classes 0 to " + (count - 1));
            }
        }
        return FloatTensor.adopt(target, logits.shape());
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
