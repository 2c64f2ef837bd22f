package org.asyndgan.lab.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import org.asyndgan.lab.bench.Setting.Size;
import org.asyndgan.nn.architecture.Refiner;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.protocol.RunSettings;
import org.bytedeco.javacpp.PointerScope;
import org.bytedeco.pytorch.Adam;
import org.bytedeco.pytorch.AdamOptions;
import org.bytedeco.pytorch.BoolOptional;
import org.bytedeco.pytorch.Scalar;
import org.bytedeco.pytorch.Tensor;
import org.bytedeco.pytorch.TensorArrayRefOptional;
import org.bytedeco.pytorch.TensorOptional;
import org.bytedeco.pytorch.TensorVector;
import org.bytedeco.pytorch.global.torch;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Runs the benchmark's training steps on libtorch, where autograd computes the backward passes. */
@State(Scope.Benchmark)
public class LibtorchSteps {

    private static final int CLASSES = 2;

    private Runnable step;

    @Setup
    public void open(NetworkBenchmark chosen) {
        // libtorch sometimes crashes on shutdown, which JMH would report as a failed benchmark.
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> Runtime.getRuntime().halt(0)));
        torch.set_num_threads(chosen.setting.threads());
        torch.manual_seed(1);
        Size size = chosen.setting.of(chosen.network);
        step = switch (chosen.network) {
            case GENERATOR -> refiner(size);
            case RESNET -> resnet(size);
            case DISCRIMINATOR -> discriminator(size, true);
            case PATCH_GAN -> discriminator(size, false);
            case UNET -> unet(size);
            case DENOISER -> onTorchEngine(size, chosen.setting)::train;
            case SAMPLER -> onTorchEngine(size, chosen.setting)::sample;
        };
    }

    /** The denoiser has no handwritten libtorch version; its graph runs on the torch engine instead. */
    private static DenoiserSteps onTorchEngine(Size size, Setting setting) {
        Engine.use("torch", "cpu");
        Engine.useThreads(setting.threads());
        return new DenoiserSteps(size);
    }

    /** Runs one step in a pointer scope, which frees the step's native tensors. */
    @SuppressWarnings("try")
    void step() {
        try (var scope = new PointerScope()) {
            step.run();
        }
    }

    private static Runnable refiner(Size size) {
        Net net = new Net();
        Tensor draft = randomTensor(size, size.channels());
        Tensor maskAndNoise = randomTensor(size, CLASSES + Refiner.NOISE_FIELDS);
        Tensor site = torch.ones(size.batch(), RunSettings.DEFAULT.generator().siteCode(), 1, 1);
        return trainOn(
                net, () -> refine(net, draft, maskAndNoise, site, size), randomTensor(size, size.channels()), 0.5);
    }

    private static Tensor refine(Net net, Tensor draft, Tensor maskAndNoise, Tensor site, Size size) {
        int width = size.width();
        Tensor full = torch.cat(new TensorVector(draft.add(draft), maskAndNoise), 1);
        Tensor half = leaky(net.conv(full, width, 4, 2, 1).add_(net.conv(site, width, 1, 1, 0)));
        Tensor x = leaky(net.conv(half, width, 3, 2, 1));
        for (int block = 0; block < size.depth(); block++) {
            x = leaky(net.conv(x, width, 3, 1, 1));
        }
        x = doubled(net.conv(doubled(x).add_(half), 8, 3, 1, 1).mul_(new Scalar(0.3)));
        x = leaky(net.conv(torch.cat(new TensorVector(full, x), 1), 16, 1, 1, 0).add_(net.conv(site, 16, 1, 1, 0)));
        return torch.hardtanh(
                net.conv(reflected(x, 1), size.channels(), 3, 1, 0).add_(draft));
    }

    private static Tensor doubled(Tensor x) {
        return torch.upsample_bilinear2d(x, new long[] {2 * x.size(2), 2 * x.size(3)}, false);
    }

    private static Runnable resnet(Size size) {
        Net net = new Net();
        Tensor masks = randomTensor(size, size.channels());
        Tensor gradient = randomTensor(size, size.channels());
        return trainOn(net, () -> images(net, masks, size), gradient, 0.5);
    }

    private static Tensor images(Net net, Tensor masks, Size size) {
        int width = size.width();
        Tensor h = net.unit(reflected(masks, 3), width, 7, 1, 0);
        h = net.unit(h, 2 * width, 3, 2, 1);
        h = net.unit(h, 4 * width, 3, 2, 1);
        for (int block = 0; block < size.depth(); block++) {
            Tensor inner = torch.dropout(net.unit(reflected(h, 1), 4 * width, 3, 1, 0), 0.5, true);
            h = h.add(net.norm(net.conv(reflected(inner, 1), 4 * width, 3, 1, 0)));
        }
        h = torch.relu_(net.norm(net.transposed(h, 2 * width)));
        h = torch.relu_(net.norm(net.transposed(h, width)));
        return torch.tanh(net.conv(reflected(h, 3), size.channels(), 7, 1, 0));
    }

    private static Runnable unet(Size size) {
        Net net = new Net();
        Tensor images = randomTensor(size, size.channels());
        Tensor gradient = randomTensor(size, CLASSES);
        return trainOn(
                net, () -> net.conv(level(net, images, size.width(), size.depth()), CLASSES, 1, 1, 0), gradient, 0.9);
    }

    private static Tensor level(Net net, Tensor x, int width, int deeper) {
        Tensor own = twice(net, x, width);
        if (deeper == 0) {
            return own;
        }
        Tensor below = level(net, torch.max_pool2d(own, 2, 2), 2 * width, deeper - 1);
        Tensor up = net.conv(torch.upsample_nearest2d(below, own.size(2), own.size(3)), width, 3, 1, 1);
        return twice(net, torch.cat(new TensorVector(own, up), 1), width);
    }

    private static Tensor twice(Net net, Tensor x, int width) {
        return net.unit(net.unit(x, width, 3, 1, 1), width, 3, 1, 1);
    }

    /** Returns a training step that backpropagates a fixed output gradient. */
    private static Runnable trainOn(Net net, Supplier<Tensor> forward, Tensor gradient, double beta1) {
        Adam adam = net.adam(beta1, forward);
        return () -> {
            adam.zero_grad();
            net.rewind();
            forward.get().backward(gradient, new BoolOptional(), false, new TensorArrayRefOptional());
            adam.step();
        };
    }

    private static Runnable discriminator(Size size, boolean isMultiScale) {
        Net net = new Net();
        int channels = size.channels() + (isMultiScale ? 0 : CLASSES);
        Tensor synthetic = randomTensor(size, channels);
        Tensor both = torch.cat(new TensorVector(randomTensor(size, channels), synthetic), 0);
        Tensor real = torch.ones(size.batch(), 1, 1, 1).neg();
        Tensor targets = torch.cat(new TensorVector(real, real.neg()), 0);
        Tensor masks = torch.rand(2L * size.batch(), CLASSES, size.side(), size.side());
        BinaryOperator<Tensor> loss = (x, target) -> isMultiScale
                ? multiScaleLoss(net, x, masks.narrow(0, 0, x.size(0)), target, size.width())
                : crossEntropy(discriminate(net, x, size), target).mean();
        Adam adam = net.adam(0.5, () -> loss.apply(both, targets));
        return () -> {
            adam.zero_grad();
            loss.apply(both, targets).backward();
            adam.step();

            net.requireGradients(false);
            loss.apply(synthetic.detach().requires_grad_(true), real).backward();
            net.requireGradients(true);
        };
    }

    /** The target is −1 for a real image and 1 for a synthetic one. */
    private static Tensor crossEntropy(Tensor logits, Tensor targets) {
        return torch.softplus(logits.mul(targets));
    }

    /** Returns the loss of the default discriminator. */
    private static Tensor multiScaleLoss(Net net, Tensor images, Tensor masks, Tensor targets, int width) {
        net.rewind();
        Tensor detail = images.sub(blur(blur(torch.replication_pad2d(images, 1, 1, 1, 1), 2), 3));
        Tensor half =
                leaky(net.conv(torch.cat(new TensorVector(images, detail.mul(new Scalar(8))), 1), width, 4, 2, 1));
        Tensor quarter =
                leaky(net.conv(torch.cat(new TensorVector(half, torch.avg_pool2d(masks, 2, 2)), 1), width, 3, 2, 1));
        Tensor eighth = leaky(net.conv(quarter, 3 * width / 2, 3, 2, 1));
        Tensor weights = masks;
        Tensor loss = torch.zeros(1);
        for (Tensor features : List.of(half, quarter, eighth)) {
            weights = torch.avg_pool2d(weights, 2, 2);
            loss = loss.add(crossEntropy(net.conv(features, CLASSES, 1, 1, 0), targets)
                    .mul(weights)
                    .mean());
        }
        return loss;
    }

    private static Tensor blur(Tensor padded, int axis) {
        long size = padded.size(axis) - 2;
        Scalar half = new Scalar(0.5);
        return padded.narrow(axis, 0, size)
                .lerp(padded.narrow(axis, 2, size), half)
                .lerp(padded.narrow(axis, 1, size), half);
    }

    private static Tensor leaky(Tensor x) {
        return torch.leaky_relu_(x, new Scalar(0.2f));
    }

    private static Tensor discriminate(Net net, Tensor input, Size size) {
        net.rewind();
        Tensor h = leaky(net.conv(input, size.width(), 4, 2, 1));
        for (int n = 1; n <= size.depth(); n++) {
            int width = size.width() << Math.min(n, 3);
            h = leaky(net.norm(net.conv(h, width, 4, n < size.depth() ? 2 : 1, 1)));
        }
        return net.conv(h, 1, 4, 1, 1);
    }

    private static Tensor randomTensor(Size size, int channels) {
        return torch.randn(size.batch(), channels, size.side(), size.side()).tanh();
    }

    private static Tensor reflected(Tensor x, long border) {
        return torch.reflection_pad2d(x, border, border, border, border);
    }

    /** A network's parameters in order of use, created during the first forward pass. */
    private static final class Net {

        private final List<Tensor> parameters = new ArrayList<>();
        private int next;

        private Tensor parameter(Supplier<Tensor> initial) {
            if (next == parameters.size()) {
                Tensor created = initial.get();
                created.requires_grad_(true);
                parameters.add(created.retainReference());
            }
            return parameters.get(next++);
        }

        void rewind() {
            next = 0;
        }

        void requireGradients(boolean wanted) {
            parameters.forEach(parameter -> parameter.requires_grad_(wanted));
        }

        /** Runs one forward pass to create the parameters, and returns their optimiser. */
        @SuppressWarnings("try")
        Adam adam(double beta1, Supplier<Tensor> forward) {
            try (var scope = new PointerScope()) {
                Tensor unused = forward.get();
            }
            AdamOptions options = new AdamOptions(2e-4);
            options.betas().put(0, beta1).put(1, 0.999);
            return new Adam(new TensorVector(parameters.toArray(Tensor[]::new)), options);
        }

        /** Applies a convolution, normalisation and ReLU. */
        Tensor unit(Tensor x, int outputs, int kernel, long stride, long padding) {
            return torch.relu_(norm(conv(x, outputs, kernel, stride, padding)));
        }

        Tensor conv(Tensor x, int outputs, int kernel, long stride, long padding) {
            Tensor weight = weight(outputs, x.size(1), kernel);
            long[] strides = {stride, stride};
            long[] paddings = {padding, padding};
            return torch.conv2d(x, weight, zeros(weight.size(0)), strides, paddings, new long[] {1, 1}, 1);
        }

        /** A transposed convolution that doubles height and width. */
        Tensor transposed(Tensor x, int outputs) {
            long[] one = {1, 1};
            return torch.conv_transpose2d(
                    x, weight(x.size(1), outputs, 3), zeros(outputs), new long[] {2, 2}, one, one, 1, 1, 1);
        }

        Tensor norm(Tensor x) {
            long channels = x.size(1);
            TensorOptional scale = new TensorOptional(parameter(() -> torch.ones(channels)));
            TensorOptional none = new TensorOptional();
            return torch.instance_norm(x, scale, zeros(channels), none, none, true, 0.1, 1e-5, false);
        }

        private Tensor weight(long first, long second, long kernel) {
            return parameter(() -> torch.randn(first, second, kernel, kernel).mul(new Scalar(0.02f)));
        }

        private TensorOptional zeros(long channels) {
            return new TensorOptional(parameter(() -> torch.zeros(channels)));
        }
    }
}
