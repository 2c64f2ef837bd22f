package org.asyndgan.nn.loss;

import java.util.function.UnaryOperator;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.method.AdversarialLoss;
import org.asyndgan.nn.graph.Value;

/** The PatchGAN loss, a mean over all patches; ignores the masks. */
public record PatchLoss(AdversarialLoss adversarial) implements DiscriminatorLoss {

    /** The output that this loss reads: one logit per patch. */
    public static final String PATCHES = "patches";

    @Override
    public Loss mean(UnaryOperator<Value> ofLogits, boolean isWeighted) {
        return inputs ->
                ofLogits.apply(inputs.get(PATCHES)).sum().dividedBy(FloatTensor.elements(inputs.shape(PATCHES)));
    }
}
