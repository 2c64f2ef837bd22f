package org.asyndgan.nn.kernel;

import java.util.Arrays;
import org.bytedeco.openblas.global.openblas_nolapack;

/** A matrix on the heap, multiplied by OpenBLAS, which both engines include. */
public final class Matrix {

    static {
        NativeLibrary.configure();
    }

    private final float[] values;
    private final int rows;
    private final int columns;
    private final boolean isColumnMajor;

    private Matrix(float[] values, int rows, int columns, boolean isColumnMajor) {
        this.values = values;
        this.rows = rows;
        this.columns = columns;
        this.isColumnMajor = isColumnMajor;
    }

    /** Copies a row-major matrix that starts at an offset. */
    public static Matrix copyOf(float[] source, int offset, int rows, int columns) {
        return new Matrix(Arrays.copyOfRange(source, offset, offset + rows * columns), rows, columns, false);
    }

    /** The backing array, which is row-major unless this is a {@link #transposed} view. */
    public float[] values() {
        return values;
    }

    /** Returns a view that shares the values. */
    public Matrix transposed() {
        return new Matrix(values, columns, rows, !isColumnMajor);
    }

    /** Returns the matrix product. */
    public Matrix times(Matrix right) {
        if (columns != right.rows) {
            throw new IllegalArgumentException(
                    "Cannot multiply a matrix of " + columns + " columns by one of " + right.rows + " rows");
        }
        float[] product = new float[rows * right.columns];
        openblas_nolapack.cblas_sgemm(
                openblas_nolapack.CblasRowMajor,
                transposition(),
                right.transposition(),
                rows,
                right.columns,
                columns,
                1,
                values,
                pitch(),
                right.values,
                right.pitch(),
                0,
                product,
                right.columns);
        return new Matrix(product, rows, right.columns, false);
    }

    private int transposition() {
        return isColumnMajor ? openblas_nolapack.CblasTrans : openblas_nolapack.CblasNoTrans;
    }

    private int pitch() {
        return isColumnMajor ? rows : columns;
    }
}
