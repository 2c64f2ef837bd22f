package org.asyndgan.base;

import java.nio.FloatBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * An array of 32-bit floats in row-major order with its shape, usually [B, C, H, W].
 *
 * <p>Immutable as long as an array given to {@link #adopt} is not modified afterwards. Prints its shape only: pixels
 * and weights never reach a log.
 */
public final class FloatTensor {

    private final float[] values;
    private final int[] shape;

    private FloatTensor(float[] values, int[] shape) {
        long elements = elements(shape);
        if (values.length != elements) {
            throw new IllegalArgumentException("A tensor of shape " + Arrays.toString(shape) + " has " + elements
                    + " elements, but " + values.length + " values were given");
        }
        this.values = values;
        this.shape = shape;
    }

    /** Creates a tensor from a copy of the given values. */
    public static FloatTensor of(float[] values, int... shape) {
        return new FloatTensor(values.clone(), shape.clone());
    }

    /** Wraps the array without a copy; the caller must not modify it afterwards. */
    public static FloatTensor adopt(float[] values, int... shape) {
        return new FloatTensor(values, shape.clone());
    }

    /** Creates a tensor from the value at each row-major position. */
    public static FloatTensor generate(IntToDoubleFunction valueAt, int... shape) {
        FloatTensor tensor = zeros(shape);
        for (int i = 0; i < tensor.values.length; i++) {
            tensor.values[i] = (float) valueAt.applyAsDouble(i);
        }
        return tensor;
    }

    public static FloatTensor zeros(int... shape) {
        return new FloatTensor(new float[Math.toIntExact(elements(shape))], shape.clone());
    }

    /** Returns the number of elements in a shape. The sizes must not be negative. */
    public static long elements(int... shape) {
        long product = 1;
        for (int size : shape) {
            if (size < 0) {
                throw new IllegalArgumentException("A shape must not have a negative size: " + Arrays.toString(shape));
            }
            product = Math.multiplyExact(product, size);
        }
        return product;
    }

    public int rank() {
        return shape.length;
    }

    public int dim(int axis) {
        return shape[axis];
    }

    public int[] shape() {
        return shape.clone();
    }

    public int size() {
        return values.length;
    }

    /** The element at a row-major position. */
    public float at(int position) {
        return values[position];
    }

    /** Returns a read-only, row-major view with position 0 and limit {@link #size()}. */
    public FloatBuffer buffer() {
        return FloatBuffer.wrap(values).asReadOnlyBuffer();
    }

    /** Returns a copy of the values in row-major order. */
    public float[] toArray() {
        return values.clone();
    }

    /** Copies {@code length} values into an array, starting at a row-major position. */
    public void copyTo(int position, float[] target, int targetPosition, int length) {
        System.arraycopy(values, position, target, targetPosition, length);
    }

    public FloatTensor reshape(int... newShape) {
        return new FloatTensor(values, newShape.clone());
    }

    /** Returns rows {@code from} (inclusive) to {@code to} (exclusive) along axis 0. */
    public FloatTensor rows(int from, int to) {
        int row = shape[0] == 0 ? 0 : values.length / shape[0];
        int[] part = shape.clone();
        part[0] = to - from;
        return new FloatTensor(Arrays.copyOfRange(values, from * row, to * row), part);
    }

    /** Concatenates tensors along axis 0; all other axes must agree. */
    public static FloatTensor concatRows(List<FloatTensor> parts) {
        if (parts.isEmpty()) {
            throw new IllegalArgumentException("Cannot concatenate an empty list of tensors");
        }
        int rows = 0;
        int size = 0;
        FloatTensor first = parts.get(0);
        for (FloatTensor part : parts) {
            if (!Arrays.equals(part.shape, 1, part.rank(), first.shape, 1, first.rank())) {
                throw new IllegalArgumentException(
                        "Cannot concatenate " + part + " to " + first + " along axis 0: the other axes differ");
            }
            rows += part.shape[0];
            size += part.values.length;
        }
        FloatBuffer joined = FloatBuffer.allocate(size);
        parts.forEach(part -> joined.put(part.values));
        int[] shape = first.shape.clone();
        shape[0] = rows;
        return new FloatTensor(joined.array(), shape);
    }

    /** Returns one element of axis 0, without that axis. */
    public FloatTensor row(int index) {
        return rows(index, index + 1).reshape(Arrays.copyOfRange(shape, 1, shape.length));
    }

    /** Joins images of one shape [C, H, W] into a batch [B, C, H, W]. */
    public static FloatTensor stack(List<FloatTensor> images) {
        return concatRows(images.stream()
                .map(image -> image.reshape(1, image.dim(0), image.dim(1), image.dim(2)))
                .toList());
    }

    /** Concatenates two tensors [B, C1, …] and [B, C2, …] to [B, C1 + C2, …]. */
    public static FloatTensor concatChannels(FloatTensor a, FloatTensor b) {
        if (a.shape[0] != b.shape[0] || !Arrays.equals(a.shape, 2, a.rank(), b.shape, 2, b.rank())) {
            throw new IllegalArgumentException(
                    "Cannot concatenate " + a + " and " + b + " along axis 1: the other axes differ");
        }
        int rows = a.shape[0];
        int sizeA = a.values.length / Math.max(1, rows);
        int sizeB = b.values.length / Math.max(1, rows);
        float[] joined = new float[a.values.length + b.values.length];
        for (int r = 0; r < rows; r++) {
            System.arraycopy(a.values, r * sizeA, joined, r * (sizeA + sizeB), sizeA);
            System.arraycopy(b.values, r * sizeB, joined, r * (sizeA + sizeB) + sizeA, sizeB);
        }
        int[] shape = a.shape.clone();
        shape[1] += b.shape[1];
        return new FloatTensor(joined, shape);
    }

    /** Returns channels {@code from} (inclusive) to {@code to} (exclusive) of a tensor [B, C, …]. */
    public FloatTensor channels(int from, int to) {
        int rows = shape[0];
        int plane = rows == 0 || shape[1] == 0 ? 0 : values.length / rows / shape[1];
        int width = (to - from) * plane;
        float[] part = new float[rows * width];
        for (int r = 0; r < rows; r++) {
            System.arraycopy(values, (r * shape[1] + from) * plane, part, r * width, width);
        }
        int[] partShape = shape.clone();
        partShape[1] = to - from;
        return new FloatTensor(part, partShape);
    }

    /** Returns this + factor · other, for a tensor of the same size. */
    public FloatTensor plus(double factor, FloatTensor other) {
        float[] sum = other.reshape(shape).toArray();
        // Plain loops are vectorised, whereas generate calls its function for every element.
        for (int i = 0; i < sum.length; i++) {
            sum[i] = (float) (values[i] + factor * sum[i]);
        }
        return adopt(sum, shape);
    }

    public FloatTensor times(double factor) {
        float[] product = new float[values.length];
        for (int i = 0; i < product.length; i++) {
            product[i] = (float) (values[i] * factor);
        }
        return adopt(product, shape);
    }

    /** Returns the values limited to [-1, 1], the range of an image. NaN stays NaN. */
    public FloatTensor clipped() {
        float[] clipped = new float[values.length];
        for (int i = 0; i < clipped.length; i++) {
            clipped[i] = Math.clamp(values[i], -1, 1);
        }
        return adopt(clipped, shape);
    }

    /** Returns the L2 norm over all elements, which is not finite if any element is NaN or infinite. */
    public double norm() {
        double sum = 0;
        for (float value : values) {
            sum += (double) value * value;
        }
        return Math.sqrt(sum);
    }

    /** The sum of the products with the elements of a tensor of the same size. */
    public double dot(FloatTensor other) {
        double sum = 0;
        for (int i = 0; i < size(); i++) {
            sum += (double) at(i) * other.at(i);
        }
        return sum;
    }

    public boolean isFinite() {
        for (float value : values) {
            if (!Float.isFinite(value)) {
                return false;
            }
        }
        return true;
    }

    /** Returns this image on the left and another of the same shape [C, H, W] on the right, [C, H, 2W]. */
    public FloatTensor beside(FloatTensor right) {
        int width = dim(2);
        return generate(
                i -> (i / width % 2 == 0 ? this : right).at(i / (2 * width) * width + i % width),
                dim(0),
                dim(1),
                2 * width);
    }

    public boolean isAllNaN() {
        return IntStream.range(0, values.length).allMatch(i -> Float.isNaN(values[i]));
    }

    /** Compares shapes and values bitwise. */
    @Override
    public boolean equals(Object other) {
        return other instanceof FloatTensor that
                && Arrays.equals(shape, that.shape)
                && Arrays.equals(values, that.values);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(shape) + Arrays.hashCode(values);
    }

    /** Returns only the shape, such as {@code float32[8, 1, 64, 64]}. */
    @Override
    public String toString() {
        return "float32" + Arrays.toString(shape);
    }
}
