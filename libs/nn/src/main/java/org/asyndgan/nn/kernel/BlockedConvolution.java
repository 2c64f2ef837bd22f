package org.asyndgan.nn.kernel;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.asyndgan.nn.kernel.BlockedMaps.Use;
import org.asyndgan.nn.kernel.ConvolutionShape.Pair;
import org.asyndgan.nn.kernel.OneDnn.Call;
import org.bytedeco.dnnl.IntMemoryMap;
import org.bytedeco.dnnl.convolution_backward_data;
import org.bytedeco.dnnl.convolution_backward_weights;
import org.bytedeco.dnnl.convolution_forward;
import org.bytedeco.dnnl.global.dnnl;
import org.bytedeco.dnnl.memory;
import org.bytedeco.dnnl.memory.format_tag;
import org.bytedeco.dnnl.primitive;
import org.bytedeco.dnnl.primitive_desc_base;
import org.bytedeco.javacpp.PointerScope;

/**
 * A convolution by oneDNN primitives in a blocked layout: nChw16c with AVX-512, and nChw8c with AVX2.
 *
 * <p>With AVX-512, 3 × 3 kernels of stride 1 use Winograd's F(4 × 4, 3 × 3) (Lavin and Gray 2016). It needs a quarter of the
 * multiplications but has about ten times the rounding error: at most 10⁻⁵ of a typical result. Other kernels use
 * direct convolution. Channels are padded with zeros to whole blocks.
 */
final class BlockedConvolution implements ConvolutionKernel, AutoCloseable {

    private static final Layout LAYOUT = NativeLibrary.supportsAvx512() ? Layout.AVX512 : Layout.AVX2;
    private static final int BLOCK = LAYOUT.channels;
    /** The side length of a Winograd output tile. */
    private static final int TILE = 4;
    /** With fewer tiles, direct convolution is as fast as Winograd. */
    private static final int MIN_TILES = 32;

    /** Up to this output size, padding a few input channels to a block costs less than ND4J's set-up of each call. */
    private static final int MAX_PADDED_PIXELS = 64 * 64;

    /** Asking oneDNN costs a third of the set-up of a convolution, and networks repeat few shapes. */
    private static final Map<ConvolutionShape, Boolean> IS_VECTORISED = new ConcurrentHashMap<>();

    private final PointerScope scope;
    private final Passes passes;
    private final LongSupplier weightVersion;
    private final BlockedMaps input;
    private final BlockedMaps output;
    private final Call loadWeight;
    private final Call forward;
    private final Optional<Backward> backward;
    private long loadedVersion = -1;

    /** @param weightVersion changes whenever the weights do */
    // PointerScope takes generic varargs. The scope owns oneDNN's objects; the workspace owns the arrays.
    @SuppressWarnings("unchecked")
    BlockedConvolution(
            Workspace workspace, ConvolutionShape shape, Weights weights, LongSupplier weightVersion, Passes passes) {
        this.passes = passes;
        this.weightVersion = weightVersion;
        try (var whileBuilding = new PointerScope(
                memory.class, memory.desc.class, primitive.class, primitive_desc_base.class, IntMemoryMap.class)) {
            scope = whileBuilding.extend();
            var plan = new Plan(shape);
            String of = sharing(shape);
            memory x = passes == Passes.TRAINING
                    ? OneDnn.array(workspace, plan.input)
                    : OneDnn.staging(workspace, "x" + of, plan.input);
            memory y = OneDnn.staging(workspace, "y" + of, plan.output);
            // A network that only predicts keeps its weights for many passes.
            memory w = passes == Passes.FORWARD
                    ? OneDnn.array(workspace, plan.forward.weights_desc())
                    : OneDnn.staging(workspace, "w" + of, plan.forward.weights_desc());
            input = new BlockedMaps(workspace, x, shape.ofInput(), BLOCK, Use.LOAD);
            output = new BlockedMaps(
                    workspace, y, shape.ofOutput(), BLOCK, passes == Passes.FORWARD ? Use.STORE : Use.LOAD_AND_STORE);
            loadWeight =
                    OneDnn.reorder(OneDnn.over(weights.weight(), plan.plainWeight), plan.unpadded(w, LAYOUT.weight));
            forward = new Call(new convolution_forward(plan.forward))
                    .withScratchpad(workspace, plan.forward)
                    .with(dnnl.DNNL_ARG_SRC, x)
                    .with(dnnl.DNNL_ARG_WEIGHTS, w)
                    .with(dnnl.DNNL_ARG_BIAS, bias(workspace, weights, plan.bias))
                    .with(dnnl.DNNL_ARG_DST, y);
            backward = passes == Passes.FORWARD
                    ? Optional.empty()
                    : Optional.of(new Backward(workspace, shape, plan, weights, x, y));
        }
    }

    private static memory bias(Workspace workspace, Weights weights, memory.desc description) {
        return weights.bias()
                .map(bias -> OneDnn.over(bias, description))
                .orElseGet(() -> OneDnn.array(workspace, description));
    }

    /** Whether this kernel is preferred for a shape. The rule is fixed, not auto-tuned, to keep runs reproducible. */
    static boolean fits(ConvolutionShape shape) {
        boolean isSmall = (long) shape.batch() * shape.outputHeight() * shape.outputWidth() <= MAX_PADDED_PIXELS;
        // ND4J's backward pass is slow for strided kernels, so padding half a block pays at any size.
        boolean isWorthPadding = isSmall || (shape.stride().across() > 1 && shape.inputs() > BLOCK / 2);
        return NativeLibrary.hasBlockedConvolutions() && (shape.inputs() >= BLOCK || isWorthPadding);
    }

    /**
     * Whether oneDNN has vectorised code for all three passes; loads the library. Its fallback for other shapes, such
     * as unequal strides with AVX2, is hundreds of times slower and expects another weight layout.
     */
    static boolean isVectorised(ConvolutionShape shape) {
        return IS_VECTORISED.computeIfAbsent(shape, BlockedConvolution::hasNoReferencePass);
    }

    @SuppressWarnings("unchecked") // PointerScope takes generic varargs.
    private static boolean hasNoReferencePass(ConvolutionShape shape) {
        try (var _ = new PointerScope(memory.desc.class, primitive_desc_base.class)) {
            var plan = new Plan(shape);
            return Stream.of(plan.forward, plan.backwardInput, plan.backwardWeight)
                    .noneMatch(pass -> pass.impl_info_str().getString().startsWith("ref"));
        }
    }

    /**
     * Returns the key of a shape's shared buffers. Shapes must not share them, as oneDNN zeroes padding only once.
     */
    private static String sharing(ConvolutionShape shape) {
        return shape.inputs() % BLOCK == 0 && shape.outputs() % BLOCK == 0 ? "" : shape.toString();
    }

    private static long padded(int channels) {
        return (channels + BLOCK - 1L) / BLOCK * BLOCK;
    }

    /** Adds this kernel's buffers, excluding weights, to a memory estimate. */
    static void measure(Workspace workspace, ConvolutionShape shape, Passes passes) {
        long input = shape.batch() * padded(shape.inputs()) * shape.height() * shape.width();
        long output = shape.batch() * padded(shape.outputs()) * shape.outputHeight() * shape.outputWidth();
        var _ = passes == Passes.TRAINING ? workspace.array(input) : workspace.staging("x" + sharing(shape), input);
        if (passes != Passes.FORWARD) {
            workspace.staging("dx" + sharing(shape), input);
        }
        BlockedMaps.buffer(workspace, shape.ofInput());
        BlockedMaps.buffer(workspace, shape.ofOutput());
        workspace.staging("y" + sharing(shape), output);
        if (suitsWinograd(shape)) {
            int side = TILE + shape.kernel().down() - 1;
            workspace.borrow((long) side * side * tiles(shape) * (shape.inputs() + shape.outputs()));
        }
    }

    /** With only one block of input or output channels, Winograd's transforms cost more than they save. */
    private static boolean suitsWinograd(ConvolutionShape shape) {
        Pair padding = shape.padding();
        return LAYOUT == Layout.AVX512
                && shape.stride().equals(new Pair(1, 1))
                && shape.kernel().equals(new Pair(3, 3))
                && Math.min(shape.inputs(), shape.outputs()) > BLOCK
                && Math.max(padding.down(), padding.across()) <= 1;
    }

    private static int tiles(ConvolutionShape shape) {
        int down = (shape.outputHeight() + TILE - 1) / TILE;
        int across = (shape.outputWidth() + TILE - 1) / TILE;
        return shape.batch() * down * across;
    }

    @Override
    public NativeMaps input() {
        return input;
    }

    @Override
    public NativeMaps output() {
        return output;
    }

    @Override
    public NativeMaps inputGradient() {
        return backward.orElseThrow().inputGradient;
    }

    @Override
    public void forward() {
        NativeLibrary.ops();
        if (passes != Passes.FORWARD || loadedVersion != weightVersion.getAsLong()) {
            loadWeight.run();
            loadedVersion = weightVersion.getAsLong();
        }
        forward.run();
    }

    @Override
    public void backward(boolean wantsInput, boolean wantsWeight) {
        NativeLibrary.ops();
        backward.orElseThrow().run(wantsInput, wantsWeight);
    }

    @Override
    public void close() {
        scope.close();
    }

    /** The calls of the backward pass, which share the blocked input x and output y with the forward pass. */
    private static final class Backward {
        private final BlockedMaps inputGradient;
        private final Call loadWeightBackward;
        private final Call backwardInput;
        private final Call backwardWeight;
        private final Call storeWeightGradient;

        Backward(Workspace workspace, ConvolutionShape shape, Plan plan, Weights weights, memory x, memory y) {
            String of = sharing(shape);
            memory dx = OneDnn.staging(workspace, "dx" + of, plan.input);
            memory w = OneDnn.staging(workspace, "wBackward" + of, plan.backwardInput.weights_desc());
            memory dw = OneDnn.staging(workspace, "dw" + of, plan.backwardWeight.diff_weights_desc());
            inputGradient = new BlockedMaps(workspace, dx, shape.ofInput(), BLOCK, Use.STORE);
            loadWeightBackward = OneDnn.reorder(
                    OneDnn.over(weights.weight(), plan.plainWeight), plan.unpadded(w, LAYOUT.backwardWeight));
            backwardInput = new Call(new convolution_backward_data(plan.backwardInput))
                    .withScratchpad(workspace, plan.backwardInput)
                    .with(dnnl.DNNL_ARG_DIFF_DST, y)
                    .with(dnnl.DNNL_ARG_WEIGHTS, w)
                    .with(dnnl.DNNL_ARG_DIFF_SRC, dx);
            backwardWeight = new Call(new convolution_backward_weights(plan.backwardWeight))
                    .withScratchpad(workspace, plan.backwardWeight)
                    .with(dnnl.DNNL_ARG_SRC, x)
                    .with(dnnl.DNNL_ARG_DIFF_DST, y)
                    .with(dnnl.DNNL_ARG_DIFF_WEIGHTS, dw);
            storeWeightGradient =
                    OneDnn.reorder(plan.unpadded(dw, LAYOUT.weight), OneDnn.over(weights.gradient(), plan.plainWeight));
        }

        void run(boolean wantsInput, boolean wantsWeight) {
            if (wantsWeight) {
                backwardWeight.run();
                storeWeightGradient.run();
            }
            if (wantsInput) {
                loadWeightBackward.run();
                backwardInput.run();
            }
        }
    }

    /** The layouts in which a block of channels fills one vector register. */
    private enum Layout {
        AVX2(8, format_tag.nChw8c, format_tag.OIhw8i8o, format_tag.OIhw8o8i),
        AVX512(16, format_tag.nChw16c, format_tag.OIhw16i16o, format_tag.OIhw16o16i);

        final int channels;
        final format_tag maps;
        final format_tag weight;
        final format_tag backwardWeight;

        Layout(int channels, format_tag maps, format_tag weight, format_tag backwardWeight) {
            this.channels = channels;
            this.maps = maps;
            this.weight = weight;
            this.backwardWeight = backwardWeight;
        }
    }

    /** The operand layouts and the algorithm of each pass. */
    private static final class Plan {

        final memory.desc plainWeight;
        final memory.desc input;
        final memory.desc output;
        final memory.desc bias;
        final convolution_forward.primitive_desc forward;
        final convolution_backward_data.primitive_desc backwardInput;
        final convolution_backward_weights.primitive_desc backwardWeight;

        private final boolean isPadded;
        private final memory.desc anyWeight;
        private final long[] stride;
        private final long[] padding;

        Plan(ConvolutionShape shape) {
            // oneDNN plans for the calling thread's count, and its cache passes the result on to all other threads.
            NativeLibrary.ops();
            long[] x = shape.ofInput();
            Pair kernel = shape.kernel();
            long[] w = {shape.outputs(), shape.inputs(), kernel.down(), kernel.across()};
            stride = new long[] {shape.stride().down(), shape.stride().across()};
            padding = new long[] {shape.padding().down(), shape.padding().across()};
            plainWeight = OneDnn.describe(format_tag.hwio, w);
            // With less than a block of input channels, oneDNN would use its reference code, which is 1000 times
            // slower.
            isPadded = shape.inputs() < BLOCK;
            x[1] = Math.max(BLOCK, shape.inputs());
            w[1] = x[1];
            input = OneDnn.describe(LAYOUT.maps, x);
            output = OneDnn.describe(LAYOUT.maps, shape.ofOutput());
            bias = OneDnn.describe(format_tag.x, shape.outputs());
            anyWeight = OneDnn.describe(format_tag.any, w);
            int ofMaps = suitsWinograd(shape) && tiles(shape) >= MIN_TILES
                    ? dnnl.dnnl_convolution_winograd
                    : dnnl.dnnl_convolution_direct;
            int ofWeights = suitsWinograd(shape) ? dnnl.dnnl_convolution_winograd : dnnl.dnnl_convolution_direct;
            forward = forward(ofMaps);
            backwardInput = new convolution_backward_data.primitive_desc(
                    new convolution_backward_data.desc(ofMaps, input, anyWeight, output, stride, padding, padding),
                    OneDnn.OWN_SCRATCHPAD,
                    OneDnn.ENGINE,
                    forward);
            backwardWeight = new convolution_backward_weights.primitive_desc(
                    new convolution_backward_weights.desc(
                            ofWeights, input, anyWeight, output, stride, padding, padding),
                    OneDnn.OWN_SCRATCHPAD,
                    OneDnn.ENGINE,
                    forward(ofWeights));
        }

        /** Returns a view of a primitive's weight without the padded input channels, which stay 0. */
        memory unpadded(memory operand, format_tag layout) {
            long[] sizes = new long[4];
            plainWeight.data().dims().get(sizes);
            return isPadded
                    ? new memory(OneDnn.describe(layout, sizes), OneDnn.ENGINE, operand.get_data_handle())
                    : operand;
        }

        private convolution_forward.primitive_desc forward(int algorithm) {
            return new convolution_forward.primitive_desc(
                    new convolution_forward.desc(
                            dnnl.dnnl_forward_training,
                            algorithm,
                            input,
                            anyWeight,
                            bias,
                            output,
                            stride,
                            padding,
                            padding),
                    OneDnn.OWN_SCRATCHPAD,
                    OneDnn.ENGINE);
        }
    }
}
