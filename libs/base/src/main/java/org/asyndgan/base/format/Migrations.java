package org.asyndgan.base.format;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Every difference between the {@linkplain StoredFormat formats}, and how an earlier one becomes the current one.
 *
 * <p>Data is migrated in memory each time that it is read. Its file stays as it is, so a kill can lose nothing, and read-only
 * copies open too.
 *
 * <p>A run keeps the format in which it began. The text of its run file is its identity: approvals, a site's random numbers and
 * the checksum of the data set all derive from it. That text is therefore written without the settings that its format
 * {@linkplain #impliedSettings implies}.
 */
public final class Migrations {

    /** The run settings that format 2 does not state, with the values that version 0.8.0 used. */
    private static final Map<String, Object> IMPLIED_IN_2 = Map.ofEntries(
            Map.entry(StoredFormat.FIELD, 2),
            Map.entry("image.outline", "EXACT"),
            Map.entry("image.bodyCrop", true),
            Map.entry("image.mapping", "PIECEWISE_LINEAR"),
            Map.entry("image.resampling", "LINEAR"),
            Map.entry("image.dicomUnits", "IGNORED"),
            Map.entry("draft.minSteps", 0L),
            Map.entry("draft.guidance", 1.6),
            Map.entry("draft.guidanceScope", "ALL_LEVELS"),
            Map.entry("draft.coupling", "LAYOUT"),
            Map.entry("generator.textureOnly", false),
            Map.entry("segmentation.normalization", "GENERATOR"));

    /** Where version 0.7.0 differed from that. */
    private static final Map<String, Object> IMPLIED_IN_1 =
            Map.of(StoredFormat.FIELD, 1, "image.length", 0.0, "image.bodyCrop", false, "draft.coupling", "PIXELS");

    /** Where formats 1 and 2 store the Dice scores of a denoiser's style check. Format 3 stores its verdict. */
    private static final String STYLE_SCORES = "styleOrNull";

    /** Only a denoiser's unfinished training has this field. */
    private static final String CHECKPOINTS = "checkpoints";

    /** The trainings of formats 1 and 2 are checked only at their end, and so lack the fields of the probes. */
    private static final String NEXT_PROBE = "nextProbe";

    /** Only the members in the generator's state have this field. Formats 1 and 2 lack their kept steps. */
    private static final String HAS_DENOISER = "hasDenoiser";

    private static final String KEPT_STEPS = "keptSteps";

    private static final Pattern LOGGED_WARNING = Pattern.compile(" Telemetry DatasetWarning .*?reason=(.*)");

    private Migrations() {}

    /** The run settings that a run file of this format does not state, by path, with the values that they have. */
    public static Map<String, Object> impliedSettings(int format) {
        Map<String, Object> implied = new HashMap<>();
        if (format <= 2) {
            implied.putAll(IMPLIED_IN_2);
        }
        if (format <= 1) {
            implied.putAll(IMPLIED_IN_1);
        }
        return implied;
    }

    /** Returns all settings of a stored run, given those that its run file states, by path. */
    public static Map<String, Object> runSettings(Object source, Map<String, Object> stated) {
        int format = stated.containsKey(StoredFormat.FIELD)
                ? StoredFormat.require(source, String.valueOf(stated.get(StoredFormat.FIELD)))
                : stated.containsKey("image.length") ? 2 : 1;
        Map<String, Object> all = impliedSettings(format);
        all.putAll(stated);
        return all;
    }

    /** Whether these are all settings of a run that an earlier release has planned, and not a user's selection. */
    public static boolean isEarlierRunFile(Object source, Map<String, Object> stated) {
        return stated.containsKey("draft.pretrained")
                && !runSettings(source, stated).get(StoredFormat.FIELD).equals(StoredFormat.CURRENT);
    }

    /** Returns the settings that a folder of results has recorded as text. They may include those of a run. */
    public static Map<String, Object> settingsOfResults(Object source, Map<String, Object> recorded) {
        if (!recorded.containsKey("image.size")) {
            return recorded;
        }
        Map<String, Object> all = runSettings(source, recorded);
        all.replaceAll((_, value) -> String.valueOf(value));
        return all;
    }

    /** Says why an unfinished run of this format cannot continue, if so. The denoisers of format 1 were trained differently. */
    public static Optional<String> obstacleToTraining(int format) {
        return format >= 2
                ? Optional.empty()
                : Optional.of("version 0.7.0 began the run, and no later one can continue its training");
    }

    /** Whether a site reports its comparison of the intensities. The approval of an earlier run has not covered that. */
    public static boolean reportsIntensities(int format) {
        return format >= 3;
    }

    /** The names of the topics that a run of this format has beside the current ones, and that may hold a site's data. */
    public static List<String> retiredTopics(int format, String federation, String run, String site) {
        String ofCentre = federation + ".events.centre." + run;
        return switch (format) {
            case 1 -> List.of(ofCentre, federation + ".events." + site + "." + run, federation + ".previews." + run);
            case 2 -> List.of(ofCentre);
            default -> List.of();
        };
    }

    /** The generator's warnings about the data set of a local run that has no file of them. Before format 3, its log has them. */
    public static List<String> datasetWarnings(int format, Supplier<List<String>> generatorLog) {
        return format >= 3
                ? List.of()
                : generatorLog.get().stream()
                        .map(LOGGED_WARNING::matcher)
                        .filter(Matcher::find)
                        .map(line -> line.group(1))
                        .toList();
    }

    /** The details of a worker's entry in an audit log that has none, as format 3 writes them. */
    public static Map<String, String> auditDetails(String type, String text) {
        return switch (type) {
            case "STATE" -> AuditSentences.stage(text);
            case "PAUSED" -> AuditSentences.pause(text);
            case "DENOISER" -> AuditSentences.denoiser(text);
            default -> Map.of();
        };
    }

    /** The warnings among the lines of a model's summary. Format 3 also stores them by themselves. */
    public static List<String> modelWarnings(List<String> summary) {
        return summary.stream()
                .filter(line -> line.startsWith("The final model is WORSE"))
                .toList();
    }

    /** Returns the fields of a site's profile, without its format. */
    public static JsonNode profile(Object source, JsonNode stored) {
        boolean isFormat1 = !stored.has(StoredFormat.FIELD)
                && !stored.has("labelsInAir")
                && !stored.path("grid").has("length");
        if (isFormat1 && stored instanceof ObjectNode profile && stored.get("grid") instanceof ObjectNode grid) {
            profile.put("labelsInAir", false);
            grid.put("length", 0.0);
        }
        return unchanged(source, stored);
    }

    /** The fields that a worker's stored state lacks before format 3, with their values. The state is named by its type. */
    public static Map<String, Object> impliedFields(String state) {
        return switch (state) {
            case "RoundResult" -> Map.of("intensities", Map.of());
            case "SavedReply" -> Map.of("intensities", "UNCHECKED");
            default -> Map.of();
        };
    }

    /** Returns the state of a worker's snapshot, as JSON. A damaged one stays as it is, for its reader to report. */
    public static String snapshotState(String stored) {
        if (Stream.of(STYLE_SCORES, CHECKPOINTS, HAS_DENOISER).noneMatch(stored::contains)) {
            return stored;
        }
        try {
            JsonNode state = Json.MAPPER.readTree(stored);
            if (state.get("result") instanceof ObjectNode result && result.has(STYLE_SCORES)) {
                JsonNode scores = result.remove(STYLE_SCORES);
                long keptStep = result.path("keptStep").asLong(0);
                result.set("styleVerdictOrNull", scores.isNull() ? scores : styleVerdict(scores, keptStep));
                return state.toString();
            }
            if (state.get("training") instanceof ObjectNode training
                    && training.has(CHECKPOINTS)
                    && !training.has(NEXT_PROBE)) {
                training.put(NEXT_PROBE, Long.MAX_VALUE).put("hasLastProbeFailed", false);
                return state.toString();
            }
            if (stored.contains(HAS_DENOISER)) {
                for (JsonNode member : state.at("/run/members")) {
                    if (member instanceof ObjectNode fields && !fields.has(KEPT_STEPS)) {
                        fields.put(KEPT_STEPS, 0);
                    }
                }
                return state.toString();
            }
            return stored;
        } catch (JacksonException _) {
            return stored;
        }
    }

    /** Applies the limits of versions 0.7.0 and 0.8.0 to the Dice scores that they have measured. */
    private static JsonNode styleVerdict(JsonNode scores, long keptStep) {
        double real = scores.path("real").asDouble(0);
        double generated = scores.path("generated").asDouble(0);
        boolean isTrusted = keptStep >= 50;
        double tolerance = isTrusted ? scores.at("/margin/standardError").asDouble(0) : 0;
        boolean passes = real < 0.2 ? isTrusted : keptStep >= 12 && generated >= Math.max(0, 0.8 * real - tolerance);
        String description = String.format(
                Locale.ROOT,
                "It has %s the style check of an earlier version, in which a small U-Net had a Dice of %.2f on real slices,"
                        + " and of %.2f on generated ones.",
                passes ? "passed" : "failed",
                real,
                generated);
        return Json.MAPPER.createObjectNode().put("passes", passes).put("description", description);
    }

    /** Returns the fields of a JSON file that has the same ones in all formats, without its format. */
    public static JsonNode unchanged(Object source, JsonNode stored) {
        if (stored instanceof ObjectNode fields && fields.has(StoredFormat.FIELD)) {
            StoredFormat.require(source, fields.remove(StoredFormat.FIELD).toString());
        }
        return stored;
    }

    /** Removes and checks the format among the entries of a file that has the same ones in all formats. */
    public static void unchanged(Object source, Map<String, ?> entries, String field) {
        if (entries.containsKey(field)) {
            StoredFormat.require(source, String.valueOf(entries.remove(field)));
        }
    }
}
