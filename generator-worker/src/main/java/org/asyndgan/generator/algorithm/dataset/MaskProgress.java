package org.asyndgan.generator.algorithm.dataset;

/** Is called often while new masks are made, which can take minutes. It may throw to abort the work. */
@FunctionalInterface
public interface MaskProgress {

    MaskProgress NONE = (made, count) -> {};

    /** Reports that {@code made} of {@code count} masks have passed their check. The numbers may repeat. */
    void report(int made, int count);
}
