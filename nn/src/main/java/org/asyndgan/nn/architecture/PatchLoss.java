package org.asyndgan.nn.architecture;

import org.asyndgan.base.FloatTensor;

/** The PatchGAN loss; ignores the masks. */
public record PatchLoss(AdversarialLoss loss) implements DiscriminatorLoss {

    @Override
    public Result ofDiscriminator(FloatTensor logits, FloatTensor masks, boolean real) {
        return new Result(loss.value(logits, real), loss.gradient(logits, real));
    }

    @Override
    public Result ofGenerator(FloatTensor logits, FloatTensor masks) {
        return new Result(loss.generatorValue(logits), loss.generatorGradient(logits));
    }

    @Override
    public double realness(FloatTensor logits) {
        return AdversarialLoss.mean(logits, loss::realness);
    }
}
