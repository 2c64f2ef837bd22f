package org.asyndgan.nn.architecture;

import org.asyndgan.base.method.AdversarialLoss;
import org.asyndgan.nn.architecture.ResnetGenerator.Init;
import org.asyndgan.nn.device.DiscriminatorBatch;
import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.graph.Value;
import org.asyndgan.nn.layer.Activation;
import org.asyndgan.nn.layer.Conv2d.Geometry;
import org.asyndgan.nn.loss.DiscriminatorLoss;
import org.asyndgan.nn.loss.PatchLoss;

/**
 * A site's discriminator (PatchGAN). Maps a mask and image [B, K + C, H, W] to logits [B, 1, H', W'], one for each
 * overlapping patch; positive means real.
 *
 * <p>It has n 4 × 4 convolutions of stride 2 and two of stride 1, all with padding 1. Leaky ReLU follows all but the
 * last (Isola et al. 2017). At n = 3, 256 × 256 pixels give 30 × 30 logits, 64 × 64 give 6 × 6 and 32 × 32 give 2 × 2.
 * Tensor names are those of the reference's PyTorch module.
 */
public record PatchDiscriminator(DiscriminatorArchitecture.Options options) implements DiscriminatorArchitecture {

    private static final int KERNEL = 4;
    private static final int PADDING = 1;
    private static final int MAX_DOUBLINGS = 3;

    @Override
    public InputLayout inputs() {
        return InputLayout.CONCATENATED;
    }

    @Override
    public void forward(Graph graph) {
        Value x = graph.input(DiscriminatorBatch.MASK_AND_IMAGE, options.classes() + options.channels());
        x = conv(x, 0, options.width(), 2).activate(Activation.LEAKY_RELU);
        int module = 2;
        for (int layer = 1; layer <= options.layers(); layer++) {
            int width = options.width() << Math.min(layer, MAX_DOUBLINGS);
            int stride = layer < options.layers() ? 2 : 1;
            x = conv(x, module, width, stride).norm("model." + (module + 1), Activation.LEAKY_RELU, Init.SCALE);
            module += 3; // convolution, norm, activation
        }
        graph.output(PatchLoss.PATCHES, conv(x, module, 1, 1));
    }

    private static Value conv(Value x, int module, int outputs, int stride) {
        var geometry = Geometry.strided(x.channels(), outputs, KERNEL, stride, PADDING);
        return x.conv("model." + module, geometry, Init.CONVOLUTION);
    }

    @Override
    public DiscriminatorLoss loss(AdversarialLoss adversarial, long[] pixels) {
        return new PatchLoss(adversarial);
    }

    @Override
    public int sizeMultiple() {
        return 1;
    }

    @Override
    public int minSize() {
        return 4 << options.layers();
    }
}
