package org.asyndgan.nn.kernel;

/** Feature maps in native memory, in the layout that their convolution needs. */
public interface NativeMaps {

    /** Copies maps of the same shape from the heap. */
    void load(FeatureMaps maps);

    /** Copies these maps to the heap. */
    void store(FeatureMaps maps);
}
