package org.asyndgan.base.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;

class JsonTest {

    enum Mode {
        SYNC;

        @Override
        public String toString() {
            return "one step at a time";
        }
    }

    record Example(int steps, Mode mode, double rate, List<String> classes, Map<String, Integer> absent) {}

    @Test
    void writesTheTextThatEarlierReleasesWrote() {
        var example = new Example(3, Mode.SYNC, 2e-4, List.of("a/b", "ö"), Map.of());

        assertThat(Json.MAPPER.valueToTree(example).toPrettyString()).isEqualToNormalizingNewlines("""
                {
                  "steps" : 3,
                  "mode" : "SYNC",
                  "rate" : 2.0E-4,
                  "classes" : [ "a/b", "ö" ],
                  "absent" : { }
                }""");
    }

    @Test
    void readsAnEnumByItsName() {
        assertThat(Json.MAPPER.readValue("{\"steps\":3,\"mode\":\"SYNC\",\"rate\":1}", Example.class))
                .isEqualTo(new Example(3, Mode.SYNC, 1, null, null));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"steps\":3,\"rate\":1,\"other\":1}",
                "{\"steps\":3,\"rate\":1,\"steps\":4}",
                "{\"steps\":3,\"rate\":1} {}",
                "{\"steps\":null,\"rate\":1}",
                "{\"steps\":3.5,\"rate\":1}",
                "{\"steps\":3,\"rate\":1,\"mode\":0}"
            })
    void refusesWhatItWouldHaveToGuess(String json) {
        assertThatThrownBy(() -> Json.MAPPER.readValue(json, Example.class)).isInstanceOf(JacksonException.class);
    }
}
