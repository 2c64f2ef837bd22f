package org.asyndgan.worker;

import org.asyndgan.base.ErrorCode;
import org.asyndgan.nn.network.MemoryEstimate;

/** Checks before the first step that a network fits into memory. */
public final class MemoryCheck {

    private MemoryCheck() {}

    /**
     * Compares with the heap's limit and with the memory of the machine or container.
     *
     * @throws WorkerException with one sentence if it is not enough
     */
    public static void require(MemoryEstimate need) {
        need.shortage().ifPresent(sentence -> {
            throw new WorkerException(ErrorCode.OUT_OF_MEMORY, sentence + ".", null);
        });
    }
}
