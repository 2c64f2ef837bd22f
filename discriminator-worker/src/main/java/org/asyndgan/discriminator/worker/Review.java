package org.asyndgan.discriminator.worker;

import static org.asyndgan.protocol.ParticipationState.PAUSED;

import java.util.List;
import java.util.Map;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.ParticipationState;

/** The result of checking a run against the site's policy and data. */
sealed interface Review {

    /** The term of an {@link Offer} that identifies the images and labels. */
    String DATA_FINGERPRINT = "data.fingerprint";

    /** All that the centre learns of a run before its approval, if the site can load its data. */
    Participation UNDECIDED = new Participation(ParticipationState.AWAITING_APPROVAL, "");

    Participation DATA_CHANGED = new Participation(
            PAUSED,
            "approved files are missing or have changed, and the site's staff must restore them or decline the run ("
                    + ErrorCode.APPROVED_FILES_CHANGED + ")");

    /** What would leave the site, or why it cannot join. For the site's own logs; contains no patient file names. */
    String message();

    /** What an approval is bound to besides the run file; empty only for a refusal. */
    default Map<String, String> terms() {
        return Map.of();
    }

    /** The review result for a run that the site can join, with some of the masks that it would share. */
    record Offer(String message, Map<String, String> terms, List<LabelMap> examples) implements Review {

        String data() {
            return terms.getOrDefault(DATA_FINGERPRINT, "");
        }
    }

    /** The review result for a run that the site cannot join. */
    record Refusal(Participation participation, String message) implements Review {}
}
