package org.asyndgan.nn.kernel;

/**
 * Sizes of a convolution [B, I, H, W] → [B, O, H', W']. An input size n becomes ⌊(n + 2p − k) / s⌋ + 1.
 *
 * @param kernel the kernel's height and width
 * @param stride the vertical and horizontal stride
 * @param padding zeros added above and below, left and right
 */
public record ConvolutionShape(
        int batch, int inputs, int outputs, int height, int width, Pair kernel, Pair stride, Pair padding) {

    public ConvolutionShape {
        if (height + 2 * padding.down() < kernel.down() || width + 2 * padding.across() < kernel.across()) {
            throw new IllegalArgumentException("A map of " + height + " × " + width + " pixels is too small for a "
                    + kernel.down() + " × " + kernel.across() + " convolution; use larger images or fewer layers");
        }
    }

    /** Uses the same kernel size, stride and padding on both axes. */
    public ConvolutionShape(
            int batch, int inputs, int outputs, int height, int width, int kernel, int stride, int padding) {
        this(
                batch,
                inputs,
                outputs,
                height,
                width,
                new Pair(kernel, kernel),
                new Pair(stride, stride),
                new Pair(padding, padding));
    }

    /** Two sizes, one along the height and one along the width. */
    public record Pair(int down, int across) {}

    /** The sizes [B, I, H, W]. */
    long[] ofInput() {
        return new long[] {batch, inputs, height, width};
    }

    /** The sizes [B, O, H', W']. */
    long[] ofOutput() {
        return new long[] {batch, outputs, outputHeight(), outputWidth()};
    }

    public int outputHeight() {
        return (height + 2 * padding.down() - kernel.down()) / stride.down() + 1;
    }

    public int outputWidth() {
        return (width + 2 * padding.across() - kernel.across()) / stride.across() + 1;
    }
}
