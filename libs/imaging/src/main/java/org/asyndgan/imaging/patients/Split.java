package org.asyndgan.imaging.patients;

import java.util.Locale;
import java.util.Optional;

/** The data split of a case. */
public enum Split {
    /** Used to train the site's discriminator; its mask may be sent to the generator. */
    TRAIN,
    /** Used only to select the segmentation network's checkpoint. */
    VALIDATION,
    /** Used only to score segmentation. */
    TEST;

    /** Parses a word such as {@code val} or {@code Testing} by its prefix; returns empty for other words. */
    public static Optional<Split> ofWord(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        if (lower.startsWith("train")) {
            return Optional.of(TRAIN);
        }
        if (lower.startsWith("val")) {
            return Optional.of(VALIDATION);
        }
        return lower.startsWith("test") ? Optional.of(TEST) : Optional.empty();
    }
}
