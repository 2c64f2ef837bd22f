package org.asyndgan.base.format;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The sentences in which the audit logs of formats 1 and 2 state what format 3 stores as values. */
final class AuditSentences {

    private static final Map<String, String> PAUSES = Map.of(
            "paused by someone at the site", "BY_PERSON",
            "shut down by someone at the site", "SHUT_DOWN",
            "the site's copy check has raised an alarm (ADG-450)", "COPY_ALARM",
            "the log contradicts the site's records (ADG-451)", "LOG_CONTRADICTED",
            "the site cannot save its state (ADG-301)", "STATE_NOT_SAVED",
            "the site's audit log has lost an entry (ADG-434)", "ENTRY_LOST");

    private static final Pattern FAILURE =
            Pattern.compile("(?:gave up the run|its masks differ from those that it has shared) \\((ADG-\\d+)\\)");

    private AuditSentences() {}

    static Map<String, String> pause(String text) {
        return PAUSES.containsKey(text) ? Map.of("cause", PAUSES.get(text)) : Map.of();
    }

    /** The text is a state, which a colon and a reason may follow. */
    static Map<String, String> stage(String text) {
        String[] parts = text.split(": ", 2);
        String state = parts[0];
        String reason = parts.length > 1 ? parts[1] : "";
        Matcher failure = FAILURE.matcher(reason);
        if (failure.matches()) {
            return Map.of("stage", "FAILED", "cause", failure.group(1));
        }
        if (PAUSES.containsKey(reason)) {
            return Map.of("stage", "PAUSED", "cause", PAUSES.get(reason));
        }
        return switch (text) {
            case "awaiting approval" -> Map.of("stage", "AWAITING");
            case "training" -> Map.of("stage", "DENOISING");
            case "joined" -> Map.of("stage", "ANSWERING");
            case "declined: declined by someone at the site" -> Map.of("stage", "DECLINED");
            case "left: the run is no longer open" -> Map.of("stage", "CLOSED");
            case "left: works on a newer run" -> queued("NEWER_RUN", "APPROVED");
            case "left: first finishes the rounds of another run" -> queued("ROUNDS", "JOINED");
            case "training: first finishes the rounds of another run" -> queued("ROUNDS", "APPROVED");
            default -> blocked(state, reason);
        };
    }

    private static Map<String, String> queued(String cause, String commitment) {
        return Map.of("stage", "QUEUED", "cause", cause, "commitment", commitment);
    }

    private static Map<String, String> blocked(String state, String reason) {
        String commitment = switch (state) {
            case "declined" -> "NONE";
            case "awaiting approval" -> "APPROVED";
            default -> "JOINED";
        };
        String cause = reason.endsWith("(ADG-452)")
                ? "FILES_CHANGED"
                : reason.startsWith("cannot load") ? "UNREADABLE_DATA" : "UNSUITABLE";
        return Map.of("stage", "BLOCKED", "cause", cause, "reason", reason, "commitment", commitment);
    }

    static Map<String, String> denoiser(String text) {
        int start = text.startsWith("The site uses its denoiser")
                ? text.indexOf("The denoiser's training was cut short")
                : 0;
        return Map.of("warning", start < 0 ? "" : text.substring(start));
    }
}
