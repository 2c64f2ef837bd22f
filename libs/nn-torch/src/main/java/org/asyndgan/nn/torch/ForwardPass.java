package org.asyndgan.nn.torch;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.graph.Value;
import org.asyndgan.nn.kernel.Parameter;
import org.asyndgan.nn.layer.Activation;
import org.asyndgan.nn.layer.Add;
import org.asyndgan.nn.layer.Affine;
import org.asyndgan.nn.layer.AveragePool;
import org.asyndgan.nn.layer.BatchSum;
import org.asyndgan.nn.layer.BinomialFilter;
import org.asyndgan.nn.layer.ChannelMix;
import org.asyndgan.nn.layer.Concat;
import org.asyndgan.nn.layer.Constant;
import org.asyndgan.nn.layer.Conv2d;
import org.asyndgan.nn.layer.ConvTranspose2d;
import org.asyndgan.nn.layer.Dropout;
import org.asyndgan.nn.layer.Elementwise;
import org.asyndgan.nn.layer.FilmSilu;
import org.asyndgan.nn.layer.GlobalAveragePool;
import org.asyndgan.nn.layer.InstanceNorm;
import org.asyndgan.nn.layer.MaxPool;
import org.asyndgan.nn.layer.Multiply;
import org.asyndgan.nn.layer.Padding;
import org.asyndgan.nn.layer.PixelShuffle;
import org.asyndgan.nn.layer.Pointwise;
import org.asyndgan.nn.layer.Slice;
import org.asyndgan.nn.layer.Softmax;
import org.asyndgan.nn.layer.Upsample;
import org.bytedeco.pytorch.Scalar;
import org.bytedeco.pytorch.Tensor;
import org.bytedeco.pytorch.TensorOptional;
import org.bytedeco.pytorch.TensorVector;
import org.bytedeco.pytorch.global.torch;

/** Evaluates a graph with libtorch's operations, which autograd records. All maps are [B, C, H, W]. */
final class ForwardPass {

    private static final int CHANNELS = 1;
    private static final int HEIGHT = 2;
    private static final int WIDTH = 3;

    private final Libtorch libtorch;
    private final TorchWeights weights;
    private final long[] sampleSeeds;

    /** Creates a pass with one seed per sample. An empty seed array disables dropout and noise. */
    ForwardPass(Libtorch libtorch, TorchWeights weights, long[] sampleSeeds) {
        this.libtorch = libtorch;
        this.weights = weights;
        this.sampleSeeds = sampleSeeds;
    }

    /** Returns the outputs by name, without modifying the inputs. */
    Map<String, Tensor> run(Graph graph, Map<String, Tensor> inputs) {
        Map<Value, Tensor> tensors = new HashMap<>();
        graph.inputs().forEach((name, value) -> tensors.put(value, inputs.get(name)));
        for (Graph.Node node : graph.nodes()) {
            List<Tensor> operands = node.operands().stream().map(tensors::get).toList();
            tensors.put(node.result(), apply(node, operands, graph.mayOverwrite(node)));
        }
        Map<String, Tensor> outputs = new LinkedHashMap<>();
        graph.outputs().forEach((name, value) -> outputs.put(name, tensors.get(value)));
        return outputs;
    }

    private Tensor apply(Graph.Node node, List<Tensor> operands, boolean mayOverwrite) {
        Tensor x = operands.isEmpty() ? null : operands.getFirst(); // only a constant has none
        return switch (node.operator()) {
            case Constant constant -> libtorch.upload(constant.tensor());
            case Conv2d conv -> convolve(conv.geometry(), x, weights.leaf(conv.weight()), bias(conv.bias()));
            case ConvTranspose2d conv -> convolveTransposed(conv, x);
            case InstanceNorm norm -> instanceNorm(norm, x);
            case Pointwise pointwise -> activateInPlace(pointwise.activation(), mayOverwrite ? x : x.clone());
            case Dropout dropout -> sampleSeeds.length == 0 ? x : x.mul(dropoutFactors(dropout, x));
            case Add _ -> x.add(operands.get(1));
            case Multiply _ -> x.mul(operands.get(1));
            case Affine affine -> x.mul(new Scalar(affine.factor())).add(new Scalar(affine.offset()));
            case Elementwise elementwise ->
                switch (elementwise.kind()) {
                    case LOG -> x.log();
                    case RECIPROCAL -> x.reciprocal();
                    case SOFTPLUS -> torch.softplus(x);
                };
            case Softmax _ -> x.softmax(CHANNELS);
            case BatchSum _ -> (node.result().channels() == 1 ? x.sum() : x.sum(0, HEIGHT, WIDTH)).reshape(1, -1, 1, 1);
            case FilmSilu _ -> {
                TensorVector modulation = operands.get(1).chunk(2, CHANNELS);
                yield torch.silu(modulation.get(1).addcmul(x, modulation.get(0).add(new Scalar(1.0))));
            }
            case ChannelMix _ -> {
                Tensor matrices = operands.get(1).reshape(x.size(0), -1, x.size(CHANNELS));
                yield matrices.bmm(x.flatten(HEIGHT, WIDTH)).reshape(x.size(0), -1, x.size(HEIGHT), x.size(WIDTH));
            }
            case Slice slice ->
                x.narrow(CHANNELS, slice.firstChannel(), node.result().channels());
            case PixelShuffle _ -> torch.pixel_shuffle(x, 2);
            case GlobalAveragePool _ -> x.mean(HEIGHT, WIDTH).reshape(x.size(0), -1, 1, 1);
            case Concat _ -> concat(x, operands.get(1));
            case AveragePool _ -> squares(x, 2).sum(3, 5).mul(new Scalar(0.25));
            case BinomialFilter filter -> {
                Tensor blurred = binomialSum(binomialSum(x, HEIGHT), WIDTH).mul(new Scalar(filter.blur() / 16));
                yield blurred.add(x.mul(new Scalar(filter.identity())));
            }
            case MaxPool _ -> maxPool(x);
            case Upsample _ -> torch.upsample_nearest2d(x, 2 * x.size(HEIGHT), 2 * x.size(WIDTH));
        };
    }

    private static Tensor convolve(Conv2d.Geometry geometry, Tensor x, Tensor kernel, TensorOptional bias) {
        int padding = geometry.padding();
        boolean reflects = geometry.paddingMode() == Padding.REFLECT && padding > 0;
        Tensor padded = reflects ? reflect(reflect(x, WIDTH, padding), HEIGHT, padding) : x;
        long[] zeros = pair(reflects ? 0 : padding);
        return torch.convolution(padded, kernel, bias, pair(geometry.stride()), zeros, pair(1), false, pair(0), 1);
    }

    /** Applies reflection padding along one axis using slices, whose gradient is deterministic on every device. */
    private static Tensor reflect(Tensor x, int axis, int padding) {
        Tensor before = x.narrow(axis, 1, padding).flip(axis);
        Tensor after = x.narrow(axis, x.size(axis) - 1 - padding, padding).flip(axis);
        return torch.cat(new TensorVector(before, x, after), axis);
    }

    /** Filters one axis with [1 2 1], replicating the border. */
    private static Tensor binomialSum(Tensor x, int axis) {
        long size = x.size(axis);
        Tensor padded = torch.cat(new TensorVector(x.narrow(axis, 0, 1), x, x.narrow(axis, size - 1, 1)), axis);
        return padded.narrow(axis, 0, size).add(x.add(x)).add(padded.narrow(axis, 2, size));
    }

    private Tensor convolveTransposed(ConvTranspose2d layer, Tensor x) {
        Tensor kernel = weights.leaf(layer.weight());
        long[] stride = pair(ConvTranspose2d.STRIDE);
        long[] padding = pair(ConvTranspose2d.PADDING);
        return torch.convolution(x, kernel, bias(layer.bias()), stride, padding, pair(1), true, pair(1), 1);
    }

    private TensorOptional bias(Optional<Parameter> bias) {
        return bias.map(b -> new TensorOptional(weights.leaf(b))).orElseGet(TensorOptional::new);
    }

    private static long[] pair(long value) {
        return new long[] {value, value};
    }

    /**
     * Computes instance norm as PyTorch does, as batch norm of one sample with B · C channels. Group norm would leave
     * rounding errors in the zero gradient of a 1 × 1 map, which Adam scales up to full steps.
     */
    private Tensor instanceNorm(InstanceNorm layer, Tensor x) {
        Tensor merged = x.contiguous().view(1, -1, x.size(HEIGHT), x.size(WIDTH));
        var scale = new TensorOptional(weights.leaf(layer.scale()).repeat(x.size(0)));
        var shift = new TensorOptional(weights.leaf(layer.shift()).repeat(x.size(0)));
        var none = new TensorOptional();
        Tensor y = torch.native_batch_norm(merged, scale, shift, none, none, true, 0, InstanceNorm.EPSILON)
                .get0();
        // The activation comes first: autograd copies the gradient of a view that is changed in place.
        return activateInPlace(layer.activation(), y).view_as(x);
    }

    private static Tensor activateInPlace(Activation activation, Tensor x) {
        return switch (activation) {
            case NONE -> x;
            case RELU -> torch.relu_(x);
            case LEAKY_RELU, SLIGHTLY_LEAKY_RELU -> torch.leaky_relu_(x, new Scalar(activation.slope()));
            case HARD_TANH -> torch.hardtanh_(x);
            case TANH -> torch.tanh_(x);
            case SIGMOID -> torch.sigmoid_(x);
        };
    }

    /**
     * Returns the dropout factor of each element, either 0 or 1 / (1 − p). The factors are sampled on the GPU if there
     * is one, because the paper's generator needs 9 million of them per image.
     */
    private Tensor dropoutFactors(Dropout layer, Tensor x) {
        if (libtorch.isOnGpu()) {
            return DeviceRandom.dropoutFactors(libtorch, layer, sampleSeeds, x.numel() / x.size(0))
                    .view_as(x);
        }
        float[] factors = new float[Math.toIntExact(x.numel())];
        int plane = Math.toIntExact(x.size(HEIGHT) * x.size(WIDTH));
        layer.sampleMask(sampleSeeds, Math.toIntExact(x.size(CHANNELS)), plane, factors);
        return libtorch.upload(factors, factors.length).view_as(x);
    }

    private static Tensor concat(Tensor first, Tensor second) {
        return torch.cat(new TensorVector(first, second), CHANNELS);
    }

    /** Applies 2 × 2 max pooling. On ties, the first element in row-major order gets the gradient. */
    private static Tensor maxPool(Tensor x) {
        return larger(larger(squares(x, 2).unbind(5)).unbind(3));
    }

    /** Returns the element-wise maximum. {@code maximum} would split a tie's gradient; {@code where} would hide NaN. */
    private static Tensor larger(TensorVector two) {
        Tensor first = two.get(0);
        Tensor second = two.get(1);
        return first.lerp(second, second.gt(first).to(first.scalar_type()));
    }

    /** Reshapes x into square tiles, giving the shape [B, C, H / side, side, W / side, side]. */
    private static Tensor squares(Tensor x, long side) {
        return x.reshape(x.size(0), x.size(CHANNELS), x.size(HEIGHT) / side, side, x.size(WIDTH) / side, side);
    }
}
