package org.asyndgan.discriminator.status;

import java.util.Locale;
import java.util.Map;
import org.asyndgan.discriminator.algorithm.AnswerJournal;
import org.asyndgan.discriminator.approval.AuditLog;

/**
 * How much a site has sent in one run. Each item is recorded just before it leaves, so a total is never too low. It is too high if
 * a kill or a decision came between the record and the write, and the site has not repeated that write.
 *
 * @param denoised the answers of the denoiser, one per batch
 * @param scores the replies with Dice scores
 * @param weights the replies with the U-Net's weights
 */
public record SentTotals(long masks, long denoised, long gradients, long scores, long weights) {

    // The details of the audit log's entries SENT and REPLIED.
    public static final String MASKS = "masks";
    public static final String ANSWERS = "answers";
    public static final String DRAFT_ANSWERS = "draftAnswers";
    public static final String SCORES = "scores";
    public static final String UPDATES = "updates";

    public static final SentTotals NONE = new SentTotals(0, 0, 0, 0, 0);

    /** The answer journal counts every answer, and the audit log only has its counts from the start and end of a connection. */
    static SentTotals of(AuditLog log, String sha256) {
        Map<String, String> sent = log.history().sent(sha256);
        Map<String, String> replied = log.history().replied(sha256);
        var logged = new AnswerJournal.Counts(count(sent, ANSWERS), count(sent, DRAFT_ANSWERS));
        AnswerJournal.Counts counts = AnswerJournal.countsIn(log.layout().journal(sha256))
                .filter(journal -> journal.answers() >= logged.answers())
                .orElse(logged);
        return new SentTotals(
                count(sent, MASKS),
                counts.drafts(),
                counts.answers() - counts.drafts(),
                count(replied, SCORES),
                count(replied, UPDATES));
    }

    private static long count(Map<String, String> details, String name) {
        String count = details.getOrDefault(name, "");
        return count.matches("\\d{1,18}") ? Long.parseLong(count) : 0;
    }

    public String text() {
        return equals(NONE)
                ? "Nothing but the site's state has been sent."
                : String.format(
                        Locale.ROOT,
                        "Sent: masks %,d, denoised batches %,d, gradients %,d, scores %,d, weights %,d.",
                        masks,
                        denoised,
                        gradients,
                        scores,
                        weights);
    }
}
