package org.asyndgan.nn.diffusion;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.asyndgan.base.ChannelLimit;
import org.asyndgan.base.Sha256;
import org.asyndgan.nn.architecture.Upscaler;
import org.asyndgan.nn.kernel.Parameter;
import org.asyndgan.nn.network.Network;

/**
 * The weights from which every {@link Denoiser} starts, and those of the {@link Upscaler}. They are public, and have learnt
 * only from drawn images.
 *
 * <p>The denoiser's belong to the {@link #ARCHITECTURE} with the most channels. A denoiser with fewer channels takes the weights of
 * the first ones. One with more labels or styles repeats them, and fine-tuning tells them apart. Immutable.
 */
public final class PretrainedWeights {

    public static final Denoiser ARCHITECTURE = new Denoiser(ChannelLimit.MAX, 4, 1);

    /** The file's name, in this package's resources and in the output of {@code asyndgan pretrain}. */
    public static final String FILE = "pretrained.f32";

    private final float[] values;
    private final String checksum;

    /** Copies the parameters of a network of the {@link #ARCHITECTURE}, followed by those of an {@link Upscaler}. */
    public PretrainedWeights(float[] values) {
        int count = ARCHITECTURE.parameterCount() + new Upscaler().parameterCount();
        if (values.length != count) {
            throw new IllegalArgumentException(
                    "The pre-trained networks have " + count + " weights, but " + values.length + " were given");
        }
        this.values = values.clone();
        this.checksum = Sha256.hex(toBytes());
    }

    /** The weights that are part of this build. Workers use no others. */
    public static PretrainedWeights builtIn() {
        return BuiltIn.WEIGHTS;
    }

    /** Reads what {@link #toBytes} has returned. */
    public static PretrainedWeights fromBytes(byte[] bytes) {
        float[] values = new float[bytes.length / Float.BYTES];
        ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).asFloatBuffer().get(values);
        return new PretrainedWeights(values);
    }

    /** Returns the content of the file: little-endian float32 values, in the order of the constructor. */
    public byte[] toBytes() {
        ByteBuffer bytes = ByteBuffer.allocate(values.length * Float.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        bytes.asFloatBuffer().put(values);
        return bytes.array();
    }

    /** The SHA-256 hash of the file, as {@code sha256sum} prints it. */
    public String checksum() {
        return checksum;
    }

    /** Opens a network with these weights on the current engine. The caller closes it. */
    public DenoisingNetwork open(Denoiser architecture) {
        int[] positions = positionsOf(architecture);
        float[] weights = new float[positions.length];
        for (int i = 0; i < weights.length; i++) {
            weights[i] = values[positions[i]];
        }
        var network = new DenoisingNetwork(architecture, 0);
        network.parameters().assign(weights);
        return network;
    }

    /** Opens the upscaler on the current engine. The caller closes it. */
    public Network openUpscaler() {
        Network network = new Upscaler().open(0);
        network.parameters().assign(Arrays.copyOfRange(values, ARCHITECTURE.parameterCount(), values.length));
        return network;
    }

    /** Returns, for each parameter of a denoiser, the position of the pre-trained weight from which it starts. */
    public static int[] positionsOf(Denoiser architecture) {
        List<Parameter> tensors = architecture.layout();
        List<Parameter> sources = ARCHITECTURE.layout();
        int[] positions = new int[architecture.parameterCount()];
        for (int t = 0; t < tensors.size(); t++) {
            Parameter tensor = tensors.get(t);
            Parameter source = sources.get(t);
            IntUnaryOperator input = inputsOf(tensor, architecture);
            IntUnaryOperator output = outputsOf(tensor, architecture);
            int[] columns = IntStream.range(0, outputs(tensor)).map(output).toArray();
            int rows = tensor.size() / columns.length;
            for (int row = 0; row < rows; row++) {
                int sourceRow = row / inputs(tensor) * inputs(source) + input.applyAsInt(row % inputs(tensor));
                int from = source.offset() + sourceRow * outputs(source);
                int to = tensor.offset() + row * columns.length;
                for (int column = 0; column < columns.length; column++) {
                    positions[to + column] = from + columns[column];
                }
            }
        }
        return positions;
    }

    /** A weight is [kH, kW, in, out], and a bias is [out]. */
    private static int inputs(Parameter tensor) {
        return tensor.shape().size() == 1 ? 1 : tensor.shape().get(2);
    }

    private static int outputs(Parameter tensor) {
        return tensor.shape().getLast();
    }

    private static IntUnaryOperator inputsOf(Parameter tensor, Denoiser architecture) {
        return switch (tensor.name()) {
            case "stem.weight" -> map -> inputMap(map, architecture);
            case "style.weight" -> style -> 0;
            default -> IntUnaryOperator.identity();
        };
    }

    private static IntUnaryOperator outputsOf(Parameter tensor, Denoiser architecture) {
        int features = architecture.channels() + BodyMeans.REGIONS;
        int sourceFeatures = ARCHITECTURE.channels() + BodyMeans.REGIONS;
        return switch (tensor.name()) {
            // Each predicted map has four outputs, which become the pixels of a 2 × 2 block.
            case "head.weight", "head.bias" -> i -> predictedMap(i / 4, architecture) * 4 + i % 4;
            case "mix.weight", "mix.bias" ->
                i -> predictedMap(i / features, architecture) * sourceFeatures + inputMap(i % features, architecture);
            default -> IntUnaryOperator.identity();
        };
    }

    /** The input maps are the image's channels, the regions, the labels, and those of the position and the context. */
    private static int inputMap(int map, Denoiser architecture) {
        if (map < architecture.channels()) {
            return map;
        }
        int label = map - architecture.channels() - BodyMeans.REGIONS;
        int firstLabel = ARCHITECTURE.channels() + BodyMeans.REGIONS;
        if (label < 0) {
            return firstLabel + label;
        }
        return label < architecture.labels()
                ? firstLabel + label % ARCHITECTURE.labels()
                : firstLabel + ARCHITECTURE.labels() + label - architecture.labels();
    }

    /** The predicted maps are the clean residual of each channel, and then the weight of each noisy one. */
    private static int predictedMap(int map, Denoiser architecture) {
        return map / architecture.channels() * ARCHITECTURE.channels() + map % architecture.channels();
    }

    /** Reads the resource on first use. */
    private static final class BuiltIn {

        static final PretrainedWeights WEIGHTS = read();

        private static PretrainedWeights read() {
            try (InputStream in = PretrainedWeights.class.getResourceAsStream(FILE)) {
                return fromBytes(in.readAllBytes());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
