package org.asyndgan.nn.kernel;

import org.asyndgan.nn.kernel.ConvolutionShape.Pair;
import org.nd4j.linalg.api.ndarray.INDArray;

/** A convolution implemented with ND4J's {@code conv2d} and {@code conv2d_bp}. */
final class Nd4jConvolution implements ConvolutionKernel {

    private static final int NO_DILATION = 1;
    private static final int EXPLICIT_PADDING = 0;
    private static final int MAPS_NCHW = 0;
    private static final int WEIGHTS_HWIO = 0;

    private final Workspace workspace;
    private final ConvolutionShape shape;
    private final ParameterVector parameters;
    private final Parameter weight;
    private final boolean isPacked;
    private final Operands operands;
    private final Operation forward;
    private Operation backward;
    private RotatedKernel rotated;
    private Operation backwardInput;
    private PhaseGradient phases;

    /** Binds the operations; {@code isPacked} means that the weight operand is the packed kH × 1 copy. */
    Nd4jConvolution(
            Workspace workspace,
            ConvolutionShape shape,
            ParameterVector parameters,
            Parameter weight,
            boolean isPacked,
            Weights weights,
            Passes passes) {
        this.workspace = workspace;
        this.shape = shape;
        this.parameters = parameters;
        this.weight = weight;
        this.isPacked = isPacked;
        this.operands = Operands.of(workspace, shape, passes);
        INDArray x = operands.input().array();
        INDArray w = weights.weight();
        INDArray y = operands.output().array();
        long[] arguments = arguments(shape.kernel(), shape.stride(), shape.padding());
        this.forward = workspace.own(new Operation(
                "conv2d",
                weights.bias().map(b -> new INDArray[] {x, w, b}).orElseGet(() -> new INDArray[] {x, w}),
                new INDArray[] {y},
                arguments));
        if (passes != Passes.FORWARD) {
            this.backward = workspace.own(new Operation(
                    "conv2d_bp",
                    new INDArray[] {x, w, y},
                    new INDArray[] {operands.inputGradient().array(), weights.gradient()},
                    arguments));
        }
    }

    /** Adds this kernel's buffers to a memory estimate. */
    static void measure(Workspace workspace, ConvolutionShape shape, boolean isPacked, Passes passes) {
        var _ = Operands.of(workspace, shape, passes);
        if (!isPacked && PhaseGradient.fits(shape)) {
            PhaseGradient.measure(workspace, shape);
        }
    }

    /** The positional integer arguments of {@code conv2d} and {@code conv2d_bp}. */
    static long[] arguments(Pair kernel, Pair stride, Pair padding) {
        return new long[] {
            kernel.down(),
            kernel.across(),
            stride.down(),
            stride.across(),
            padding.down(),
            padding.across(),
            NO_DILATION,
            NO_DILATION,
            EXPLICIT_PADDING,
            MAPS_NCHW,
            WEIGHTS_HWIO
        };
    }

    @Override
    public NativeMaps input() {
        return operands.input();
    }

    @Override
    public NativeMaps output() {
        return operands.output();
    }

    @Override
    public NativeMaps inputGradient() {
        return operands.inputGradient();
    }

    @Override
    public void forward() {
        forward.run();
    }

    /**
     * The native backward operation always computes both gradients. Computing only ∂L/∂x halves the work: it is one
     * convolution of ∂L/∂y with the kernel rotated by 180° at stride 1, and four interleaved ones at stride 2.
     */
    @Override
    public void backward(boolean wantsInput, boolean wantsWeight) {
        boolean isInputOnly = !wantsWeight && !isPacked;
        if (isInputOnly && PhaseGradient.fits(shape)) {
            if (phases == null) {
                phases = new PhaseGradient(
                        workspace, shape, parameters, weight, operands.output(), operands.inputGradient());
            }
            phases.run();
        } else if (isInputOnly && shape.stride().equals(new Pair(1, 1))) {
            convolveWithRotatedKernel();
        } else {
            backward.run();
        }
    }

    private void convolveWithRotatedKernel() {
        if (backwardInput == null) {
            rotated = new RotatedKernel(workspace, parameters, weight);
            var padding = new Pair(
                    shape.kernel().down() - 1 - shape.padding().down(),
                    shape.kernel().across() - 1 - shape.padding().across());
            backwardInput = workspace.own(new Operation(
                    "conv2d",
                    new INDArray[] {operands.output().array(), rotated.value()},
                    new INDArray[] {operands.inputGradient().array()},
                    arguments(shape.kernel(), shape.stride(), padding)));
        }
        rotated.refresh();
        backwardInput.run();
    }

    private record Operands(NativeArray input, NativeArray output, NativeArray inputGradient) {

        static Operands of(Workspace workspace, ConvolutionShape shape, Passes passes) {
            long[] input = shape.ofInput();
            return new Operands(
                    passes == Passes.TRAINING ? workspace.array(input) : workspace.staging("input", input),
                    workspace.staging("output", shape.ofOutput()),
                    passes == Passes.FORWARD ? NativeArray.NONE : workspace.staging("inputGradient", input));
        }
    }
}
