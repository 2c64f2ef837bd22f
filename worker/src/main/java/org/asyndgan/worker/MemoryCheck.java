package org.asyndgan.worker;

import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.nn.network.MemoryEstimate;

/** Checks before the first step that a network fits into memory. */
public final class MemoryCheck {

    private MemoryCheck() {}

    /**
     * Compares an estimate with the heap limit and with the memory of the machine or container.
     *
     * @throws CodedException if there is not enough memory
     */
    public static void require(MemoryEstimate estimate) {
        estimate.shortage().ifPresent(message -> {
            throw new CodedException(ErrorCode.OUT_OF_MEMORY, message + ".");
        });
    }
}
