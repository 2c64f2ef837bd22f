package org.asyndgan.nn.loss;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.graph.NamedTensors;

/** The PatchGAN loss; ignores the masks. */
public record PatchLoss(AdversarialLoss loss) implements DiscriminatorLoss {

    /** The output that this loss reads: one logit per patch. */
    public static final String PATCHES = "patches";

    @Override
    public Result ofDiscriminator(NamedTensors outputs, FloatTensor masks, boolean real) {
        FloatTensor logits = outputs.get(PATCHES);
        return new Result(loss.value(logits, real), NamedTensors.of(PATCHES, loss.gradient(logits, real)));
    }

    @Override
    public Result ofGenerator(NamedTensors outputs, FloatTensor masks) {
        FloatTensor logits = outputs.get(PATCHES);
        return new Result(loss.generatorValue(logits), NamedTensors.of(PATCHES, loss.generatorGradient(logits)));
    }

    @Override
    public double realness(NamedTensors outputs, FloatTensor masks) {
        return AdversarialLoss.mean(outputs.get(PATCHES), loss::realness);
    }
}
