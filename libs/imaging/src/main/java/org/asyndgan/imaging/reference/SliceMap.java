package org.asyndgan.imaging.reference;

/** Maps slice z of a case to slice {@code first + stride · z} of a reference scan with {@code depth} slices. */
record SliceMap(double first, double stride, int depth) {

    boolean covers(int z) {
        return nearest(z) == Math.round(first + stride * z);
    }

    int nearest(int z) {
        return (int) Math.max(0, Math.min(depth - 1, Math.round(first + stride * z)));
    }
}
