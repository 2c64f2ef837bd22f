package org.asyndgan.discriminator.worker;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.asyndgan.discriminator.stage.Obstacle;
import org.asyndgan.imaging.image.LabelMap;

/** The result of checking a run against the site's policy and data. */
sealed interface Review {

    /** The term of an {@link Offer} that identifies the images and labels. */
    String DATA_FINGERPRINT = "data.fingerprint";

    /** What would leave the site, or why it cannot join. For the site's own logs; contains no patient file names. */
    String message();

    /** What an approval is bound to besides the run file; empty only for a refusal. */
    default Map<String, String> terms() {
        return Map.of();
    }

    default Optional<Refusal> refusal() {
        return switch (this) {
            case Offer _ -> Optional.empty();
            case Refusal refusal -> Optional.of(refusal);
        };
    }

    /** The review result for a run that the site can join, with some of the masks that it would share. */
    record Offer(String message, Map<String, String> terms, List<LabelMap> examples) implements Review {

        String data() {
            return terms.getOrDefault(DATA_FINGERPRINT, "");
        }
    }

    /** The review result for a run that the site cannot join. */
    record Refusal(Obstacle obstacle, String message) implements Review {}
}
