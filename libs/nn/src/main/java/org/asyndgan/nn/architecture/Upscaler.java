package org.asyndgan.nn.architecture;

import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.graph.Value;
import org.asyndgan.nn.kernel.Initializer;
import org.asyndgan.nn.layer.Activation;
import org.asyndgan.nn.network.AdamSettings;
import org.asyndgan.nn.network.Architecture;
import org.asyndgan.nn.network.Muon;
import org.asyndgan.nn.network.MuonSettings;
import org.asyndgan.nn.network.Optimizer;
import org.asyndgan.nn.network.Parameters;

/**
 * A super-resolution network for grey images: [B, 1, H, W] → [B, 1, 4H, 4W]. It adds sharp edges to a bilinear enlargement,
 * with sub-pixel convolution (Shi et al. 2016). It is pre-trained on drawn images, and no run changes it.
 *
 * <p>Its convolutions see only the image's detail, and have no biases (Mohan et al. 2020). A flat region therefore stays
 * flat, also at a border, and the result does not depend on brightness or contrast, so channels can be enlarged one by one.
 */
public record Upscaler() implements Architecture {

    public static final int FACTOR = 4;

    private static final int WIDTH = 24;
    private static final int BLOCKS = 2;

    /** Muon's learning rate as a multiple of Adam's. */
    private static final double RELATIVE_MUON_RATE = 8;

    @Override
    public String name() {
        return "upscaler";
    }

    @Override
    public void forward(Graph graph) {
        Value small = graph.input("small", 1);
        Value x = conv(small.highPass(1).concat(small.blur(1).highPass(1)), "stem");
        for (int block = 0; block < BLOCKS; block++) {
            Value inner = conv(x, "block." + block + ".first").activate(Activation.LEAKY_RELU);
            x = conv(inner, "block." + block + ".second").plus(x);
        }
        Value detail = x.unbiasedConv("head", FACTOR * FACTOR, 3, new Initializer.Constant(0))
                .pixelShuffle()
                .pixelShuffle();
        graph.output("large", small.upsample().blur(1).upsample().blur(1).plus(detail));
    }

    private static Value conv(Value x, String name) {
        return x.unbiasedConv(name, WIDTH, 3, new Initializer.Uniform(1 / (3 * Math.sqrt(x.channels()))));
    }

    @Override
    public Optimizer optimizer(Parameters parameters) {
        var adam = new AdamSettings(0.9, 0.99, 1e-8);
        var muon = new MuonSettings(
                "(stem|block.*)\\.weight", RELATIVE_MUON_RATE, adam.beta1(), /* isNesterov= */ true, 0.02);
        return new Muon(parameters, muon, adam);
    }
}
