package org.asyndgan.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.asyndgan.protocol.RunSettings.DEFAULT;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunSettingsTest {

    @Test
    void aFileOverridesOnlyItsSettingsAndRoundTripsThroughJson() {
        RunSettings run = RunSettings.fromJson("{\"mode\": \"sync\", \"image\": {\"labels\": [0, 1, 4]}}");

        assertThat(run).isEqualTo(DEFAULT.with("mode", FoldMode.SYNC).with("image.labels", List.of(0, 1, 4)));
        assertThat(run.classes()).isEqualTo(3);
        assertThat(RunSettings.fromJson(run.toJson()).toJson())
                .isEqualTo(run.toJson())
                .isNotEqualTo(DEFAULT.toJson());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            {"sendRealScores": true}           | A run has no setting 'sendRealScores'
            {"image": null}                    | A run has no setting 'image'
            {"a\\nb": 1}                       | A run has no setting 'a?b'
            {"name": "../state"}               | '../state' is not a valid run name
            {"mode": "fast"}                   | mode cannot be 'fast'; use a value such as ASYNC
            {"steps": 1.5}                     | steps cannot be '1.5'
            {"batchSize": 4294967297}          | batchSize cannot be '4294967297'
            {"learningRate": "NaN"}            | learningRate NaN is out of range
            {"learningRate": 1e12}             | learningRate 1.0E12 is out of range; choose above 0, up to 1
            {"image": {"labels": [0, null]}}   | image.labels cannot be
            {"image": {"labels": [0, 0]}}      | image.labels repeats a value
            {"batchSize": 17, "image": {"size": 2048}} | A batch of 17 images of size 2048 is larger
            {"image": {"channels": 3}}         | image.channels cannot be '3'
            {"image": {"channels": []}}        | The number of image.channels 0
            {"image": {"channels": ["a","b","c","d","e","f","g","h","i"]}} | The number of image.channels 9
            {"image": {"channels": [null]}}    | image.channels cannot be
            {"image": {"channels": ["T1", "t1:none"]}} | image.channels repeats a name
            {"image": {"channels": ["../T1"]}} | image.channels must list
            {"image": {"channels": ["CT:240..-160"]}} | image.channels must list
            {"image": {"channels": ["CT:0..99999999999"]}} | image.channels must list
            {"image": {"classNames": ["lesion"]}} | image.classNames must
            {"image": {"classNames": ["background", ""]}} | image.classNames must
            {"image": {"regions": ["core=1"]}} | image.regions must
            {"image": {"regions": ["core=255+"]}} | image.regions must
            {"image": {"regions": ["core=99999999999"]}} | image.regions must
            {"image": {"spacing": "NaN"}}      | image.spacing must
            {"image": {"spacing": 1e-9}}       | image.spacing must
            {"steps": 1, "steps": 2}           | The run file is not valid JSON
            {} {}                              | The run file is not valid JSON
            []                                 | The run file is not a JSON object
            """)
    void refusesAnInvalidFileWithAClearMessage(String json, String sentence) {
        assertThatThrownBy(() -> RunSettings.fromJson(json))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith(sentence);
    }

    @Test
    void refusesControlCharactersAndLongTextInNamesWithoutRepeatingThem() {
        for (String name : List.of("evil\n", "evil\033[2J", "evil\u202e", "evil\u2028", "evil".repeat(100_000))) {
            Map.of(
                            "image.channels", List.of(name),
                            "image.classNames", List.of("background", name),
                            "image.regions", List.of(name + "=255"))
                    .forEach((path, value) -> assertThatThrownBy(() -> DEFAULT.with(path, value))
                            .isInstanceOf(IllegalArgumentException.class)
                            .hasMessageStartingWith(path)
                            .hasMessageNotContaining("evil"));
        }
        // An unbounded repetition of a group would overflow the stack.
        assertThatThrownBy(() -> DEFAULT.with("image.regions", List.of("all=255" + "+255".repeat(100_000))))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void readsChannelsClassNamesAndRegions() {
        RunSettings run = RunSettings.fromJson("""
                {"image": {"channels": ["CT", "PET"], "labels": [0, 1, 4], "classNames": ["air", "Ödem", "left lung"],
                           "regions": ["both=1+4"], "body": true}}""");

        assertThat(run.image().channels()).containsExactly("CT:-160..240", "PET:percentile");
        assertThat(run.image().regionValues()).isEqualTo(Map.of("both", List.of(1, 4)));
        assertThat(run.classTable().name(2)).isEqualTo("left lung");
        assertThat(run.classes()).isEqualTo(4);
        assertThat(RunSettings.fromJson(run.toJson())).isEqualTo(run);
    }

    @Test
    void refusesALongFileAndADeepOne() {
        assertThatThrownBy(() -> RunSettings.fromJson(" ".repeat(16_384) + "{}"))
                .hasMessageContaining("at most 16384");
        assertThatThrownBy(() -> RunSettings.fromJson("[".repeat(16_000))).hasMessageContaining("not valid JSON");
    }

    @Test
    void noSettingMayBeNullAndEveryNumberButTheSeedIsBounded() {
        RunSettings.valuesIn(DEFAULT.toJson()).forEach((path, value) -> {
            boolean isBounded = value instanceof Number && !path.equals("seed");
            for (String wrong : isBounded ? List.of("null", "-1", "2000000000") : List.of("null")) {
                assertThatThrownBy(() -> RunSettings.fromJson("{\"" + path + "\": " + wrong + "}"), path)
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageStartingWith(path + " ");
            }
        });
    }
}
