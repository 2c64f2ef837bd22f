package org.asyndgan.protocol;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Converts {@link RunSettings} to and from JSON. Parsing is strict, because the text may be untrusted. */
final class RunJson {

    private static final int MAX_CHARACTERS = 16_384;
    private static final int MAX_PRINTED = 120;
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
            .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .defaultSetterInfo(JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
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
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(
                    "The run file is not valid JSON (" + printable(e.getOriginalMessage()) + "); correct it");
        }
        throw new IllegalArgumentException("The run file is not a JSON object of at most " + MAX_CHARACTERS
                + " characters; start from the run.json of an earlier run");
    }

    static String write(RunSettings run) {
        return JSON.valueToTree(run).toPrettyString().replace("\r", "") + "\n";
    }

    static Map<String, Object> values(RunSettings run) {
        return flatten("", JSON.valueToTree(run));
    }

    static RunSettings change(RunSettings run, Map<String, ?> changes) {
        ObjectNode tree = JSON.valueToTree(run);
        Map<String, Object> known = flatten("", tree);
        changes.forEach((path, value) -> {
            if (!known.containsKey(path)) {
                throw new IllegalArgumentException("A run has no setting '" + printable(path)
                        + "'; it is misspelt or from another version, see docs/settings.md");
            }
            int dot = path.indexOf('.');
            ObjectNode group = dot < 0 ? tree : (ObjectNode) tree.get(path.substring(0, dot));
            group.set(path.substring(dot + 1), JSON.valueToTree(value));
        });
        try {
            return JSON.treeToValue(tree, RunSettings.class);
        } catch (JsonProcessingException e) {
            if (e.getCause() instanceof IllegalArgumentException outOfRange) {
                throw outOfRange;
            }
            String path = e instanceof JsonMappingException mapping ? pathOf(mapping) : "A setting";
            throw new IllegalArgumentException(
                    path + " cannot be '" + printable(changes.get(path)) + "'; use a value such as " + known.get(path));
        }
    }

    /** Makes untrusted text safe for a log line. */
    static String printable(Object value) {
        String text = String.valueOf(value);
        return text.substring(0, Math.min(text.length(), MAX_PRINTED)).replaceAll("\\p{C}", "?");
    }

    private static String pathOf(JsonMappingException wrong) {
        return wrong.getPath().stream()
                .map(JsonMappingException.Reference::getFieldName)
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
