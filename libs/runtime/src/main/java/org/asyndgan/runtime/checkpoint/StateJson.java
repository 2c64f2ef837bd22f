package org.asyndgan.runtime.checkpoint;

import java.util.Map;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.format.Json;
import org.asyndgan.base.format.Migrations;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** Converts a snapshot's state to and from JSON. All components of a record are required. */
public final class StateJson {

    private static final ObjectMapper JSON = Json.MAPPER
            .rebuild()
            .enable(MapperFeature.REQUIRE_SETTERS_FOR_GETTERS)
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .build();

    private StateJson() {}

    /** Serialises a state; throws {@link IllegalArgumentException} if JSON cannot represent its type. */
    public static String write(Object state) {
        try {
            return JSON.writeValueAsString(state);
        } catch (JacksonException e) {
            throw new IllegalArgumentException(state.getClass() + " cannot be written as JSON", e);
        }
    }

    /** Parses a state; throws {@link SnapshotException} (ADG-305) if the JSON describes another type. */
    public static <S> S read(String json, Class<S> state) {
        try {
            Map<String, Object> implied = Migrations.impliedFields(state.getSimpleName());
            if (!implied.isEmpty() && JSON.readTree(json) instanceof ObjectNode fields) {
                implied.forEach((name, value) -> fields.putIfAbsent(name, JSON.valueToTree(value)));
                return JSON.treeToValue(fields, state);
            }
            return JSON.readValue(json, state);
        } catch (JacksonException e) {
            throw new SnapshotException(
                    ErrorCode.SNAPSHOT_FIELDS,
                    "A stored " + state.getSimpleName()
                            + " is damaged, because it has missing or unknown fields. Restore its file from a backup.",
                    e);
        }
    }
}
