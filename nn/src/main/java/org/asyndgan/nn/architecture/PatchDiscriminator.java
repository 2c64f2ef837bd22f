package org.asyndgan.nn.architecture;

import java.util.ArrayList;
import java.util.List;
import org.asyndgan.nn.architecture.ResnetGenerator.Init;
import org.asyndgan.nn.backend.MemoryEstimate;
import org.asyndgan.nn.kernel.ParameterVector;
import org.asyndgan.nn.layer.Activation;
import org.asyndgan.nn.layer.Conv2d;
import org.asyndgan.nn.layer.Conv2d.Geometry;
import org.asyndgan.nn.layer.InstanceNorm;
import org.asyndgan.nn.layer.Layer;
import org.asyndgan.nn.layer.Pointwise;
import org.asyndgan.nn.layer.Sequential;
import org.asyndgan.nn.network.LayeredNetwork;

/**
 * A site's discriminator (PatchGAN). Maps a mask and image [B, K + C, H, W] to logits [B, 1, H', W'], one for each
 * overlapping patch; positive means real.
 *
 * <p>It has n 4 × 4 convolutions of stride 2 and two of stride 1, all with padding 1. Leaky ReLU follows all but the
 * last (Isola et al. 2017). At n = 3, 256 × 256 pixels give 30 × 30 logits, 64 × 64 give 6 × 6 and 32 × 32 give 2 × 2.
 * Tensor names are those of the reference's PyTorch module.
 */
public final class PatchDiscriminator extends LayeredNetwork {

    private static final int KERNEL = 4;
    private static final int PADDING = 1;
    private static final int MAX_DOUBLINGS = 3;

    /** Initialises weights from the seed: convolutions N(0, 0.02²), norm scales N(1, 0.02²), biases 0. */
    public PatchDiscriminator(PatchSettings settings, long seed) {
        super("discriminator", settings.inputChannels(), vector -> layers(settings, vector), seed);
    }

    /** Estimates the training memory for one input shape. */
    public static MemoryEstimate memory(PatchSettings settings, int batch, int height, int width) {
        return need(vector -> layers(settings, vector), batch, settings.inputChannels(), height, width);
    }

    private static Layer layers(PatchSettings settings, ParameterVector vector) {
        List<Layer> layers = new ArrayList<>();
        int width = settings.width();
        var first = Geometry.strided(settings.inputChannels(), width, KERNEL, 2, PADDING);
        layers.add(conv(vector, 0, first));
        layers.add(new Pointwise(Activation.LEAKY_RELU));
        int module = 2;
        for (int layer = 1; layer <= settings.layers(); layer++) {
            int wider = settings.width() << Math.min(layer, MAX_DOUBLINGS);
            int stride = layer < settings.layers() ? 2 : 1;
            var geometry = Geometry.strided(width, wider, KERNEL, stride, PADDING);
            layers.add(conv(vector, module, geometry));
            layers.add(new InstanceNorm(vector, "model." + (module + 1), wider, Activation.LEAKY_RELU, Init.SCALE));
            module += 3; // convolution, norm, activation
            width = wider;
        }
        var last = Geometry.strided(width, 1, KERNEL, 1, PADDING);
        layers.add(conv(vector, module, last));
        return new Sequential(layers);
    }

    private static Layer conv(ParameterVector vector, int module, Geometry geometry) {
        return new Conv2d(vector, "model." + module, geometry, true, Init.CONVOLUTION);
    }
}
