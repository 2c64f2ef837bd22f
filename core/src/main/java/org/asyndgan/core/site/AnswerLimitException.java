package org.asyndgan.core.site;

import java.io.Serial;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;

/** The generator has asked for more answers than an honest run needs (ADG-402). */
public final class AnswerLimitException extends CodedException {

    @Serial
    private static final long serialVersionUID = 1L;

    AnswerLimitException(long answers, long steps) {
        super(
                ErrorCode.ANSWER_LIMIT,
                "The site has answered " + answers + " batches, the maximum for a run of " + steps + " steps, so it"
                        + " leaves the run. Ask the centre why it sends more batches than the run needs.",
                null);
    }
}
