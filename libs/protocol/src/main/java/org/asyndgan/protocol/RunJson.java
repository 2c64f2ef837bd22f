package org.asyndgan.protocol;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.asyndgan.base.format.Json;
import org.asyndgan.base.format.Migrations;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Converts {@link RunSettings} to and from JSON. Parsing is strict, because the text may be untrusted. */
final class RunJson {

    private static final int MAX_CHARACTERS = 16_384;
    private static final int MAX_PRINTED = 120;
    private static final JsonMapper JSON = Json.MAPPER
            .rebuild()
            .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
            .changeDefaultNullHandling(_ -> JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
            .build();

    private RunJson() {}

    static RunSettings defaults() {
        try (InputStream json = RunJson.class.getResourceAsStream("defaults.json")) {
            return JSON.readValue(json, RunSettings.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Map<String, Object> parse(String json) {
        try {
            if (json.length() <= MAX_CHARACTERS && JSON.readTree(json) instanceof ObjectNode tree) {
                return flatten("", tree);
            }
        } catch (JacksonException e) {
            throw new IllegalArgumentException(
                    "The run file is not valid JSON (" + printable(e.getOriginalMessage()) + "); correct it");
        }
        throw new IllegalArgumentException("The run file is not a JSON object of at most " + MAX_CHARACTERS
                + " characters; start from the run.json of an earlier run");
    }

    static RunSettings readStored(Object source, String json) {
        Map<String, Object> values = Migrations.runSettings(source, parse(json));
        RunSettings run = change(RunSettings.DEFAULT, values);
        for (String path : values(run).keySet()) {
            if (!values.containsKey(path)) {
                throw new IllegalArgumentException(
                        "The run lacks the setting '" + path + "', so it is damaged, or older than version 0.7.0");
            }
        }
        return run;
    }

    static String write(RunSettings run) {
        ObjectNode tree = JSON.valueToTree(run);
        Migrations.impliedSettings(run.format())
                .keySet()
                .forEach(path -> groupOf(path, tree).remove(nameOf(path)));
        return tree.toPrettyString().replace("\r", "") + "\n";
    }

    private static ObjectNode groupOf(String path, ObjectNode tree) {
        int dot = path.indexOf('.');
        return dot < 0 ? tree : (ObjectNode) tree.get(path.substring(0, dot));
    }

    private static String nameOf(String path) {
        return path.substring(path.indexOf('.') + 1);
    }

    /** A setting that the run's format does not state must have the implied value, or writing the run would lose it. */
    private static RunSettings writable(RunSettings run) {
        Migrations.impliedSettings(run.format()).forEach((path, value) -> {
            if (!value.equals(values(run).get(path))) {
                throw new IllegalArgumentException(path + " is " + value + " in every run of format " + run.format()
                        + "; start a new run to change it");
            }
        });
        return run;
    }

    static Map<String, Object> values(RunSettings run) {
        return flatten("", JSON.valueToTree(run));
    }

    static RunSettings change(RunSettings run, Map<String, ?> changes) {
        ObjectNode tree = JSON.valueToTree(run);
        Map<String, Object> known = flatten("", tree);
        changes.forEach((path, value) -> {
            if (!known.containsKey(path)) {
                throw new IllegalArgumentException(
                        "A run has no setting '" + printable(path) + "'; check its spelling in docs/settings.md");
            }
            groupOf(path, tree).set(nameOf(path), JSON.valueToTree(value));
        });
        try {
            return writable(JSON.treeToValue(tree, RunSettings.class));
        } catch (JacksonException e) {
            if (e.getCause() instanceof IllegalArgumentException outOfRange) {
                throw outOfRange;
            }
            String path = pathOf(e);
            throw new IllegalArgumentException(
                    path + " cannot be '" + printable(changes.get(path)) + "'; use a value such as " + known.get(path));
        }
    }

    /** Makes untrusted text safe for a log line. */
    static String printable(Object value) {
        String text = String.valueOf(value);
        return text.substring(0, Math.min(text.length(), MAX_PRINTED)).replaceAll("\\p{C}", "?");
    }

    private static String pathOf(JacksonException wrong) {
        return wrong.getPath().stream()
                .map(JacksonException.Reference::getPropertyName)
                .filter(Objects::nonNull)
                .collect(Collectors.joining("."));
    }

    private static Map<String, Object> flatten(String prefix, JsonNode group) {
        Map<String, Object> values = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> field : group.properties()) {
            Map<String, Object> found = prefix.isEmpty() && field.getValue().isObject()
                    ? flatten(field.getKey() + ".", field.getValue())
                    : Collections.singletonMap(
                            prefix + field.getKey(), JSON.convertValue(field.getValue(), Object.class));
            for (String path : found.keySet()) {
                if (values.containsKey(path)) {
                    throw new IllegalArgumentException("The run file sets " + printable(path) + " twice; remove one");
                }
            }
            values.putAll(found);
        }
        return values;
    }
}
