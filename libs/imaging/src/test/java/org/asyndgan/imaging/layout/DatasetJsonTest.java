package org.asyndgan.imaging.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatasetJsonTest {

    @TempDir
    Path folder;

    @Test
    void readsNnUNetsFieldsAndIgnoresOthers() throws IOException {
        write("""
                {
                  "channel_names": {"0": "T2", "1": "ADC"},
                  "labels": {"background": 0, "PZ": 1, "TZ": 2},
                  "numTraining": 32,
                  "file_ending": ".nii.gz",
                  "overwrite_image_reader_writer": "SimpleITKIO"
                }
                """);

        DatasetJson read = DatasetJson.in(folder);

        assertThat(read.channelNames()).containsExactly(entry(0, "T2"), entry(1, "ADC"));
        assertThat(read.classes()).containsExactly(entry("background", 0), entry("PZ", 1), entry("TZ", 2));
    }

    @Test
    void writesTheNamesThatNnUNetReads() throws IOException {
        DatasetJson written = new DatasetJson(Map.of(0, "grey"), Map.of("background", List.of(0)));

        written.writeTo(folder, 7, ".png", List.of());

        assertThat(folder.resolve("dataset.json")).content().isEqualToIgnoringWhitespace("""
                        {"channel_names": {"0": "grey"}, "labels": {"background": 0}, "numTraining": 7,
                         "file_ending": ".png"}
                        """);
        assertThat(DatasetJson.in(folder)).isEqualTo(written);
    }

    @Test
    void takesEitherKeyAloneAndRefusesInvalidValues() throws IOException {
        write("{\"channel_names\": {\"0\": \"T1\"}}");
        assertThat(DatasetJson.in(folder).channelNames()).containsEntry(0, "T1");
        write("{\"labels\": {\"background\": 0, \"liver\": 1}}");
        assertThat(DatasetJson.in(folder).classes()).containsEntry("liver", 1);
        write("{\"labels\": {\"background\": 0, \"liver\": \"one\"}}");

        assertThatThrownBy(() -> DatasetJson.in(folder)).hasMessageContainingAll("dataset.json", "ADG-221");
    }

    @Test
    void readsRegionsOfSeveralLabels() throws IOException {
        write("""
                {"channel_names": {"0": "CT"}, "labels": {"background": 0, "tumour": [1, 2]}, "numTraining": 1,
                 "file_ending": ".png"}
                """);

        assertThat(DatasetJson.in(folder).regions()).containsExactly(entry("tumour", List.of(1, 2)));
    }

    @Test
    void findsTheFileInAnyLetterCase() throws IOException {
        Files.writeString(folder.resolve("Dataset.JSON"), "{\"channel_names\": {\"0\": \"CT\"}}");

        assertThat(DatasetJson.in(folder).channelNames()).containsExactly(entry(0, "CT"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "`` | it is empty",
                "{} | it is empty",
                "[{'labels': {}}] | it is a list",
                "{'channel_names': {'0': ' '}} | Channel 0 has an empty name",
                "{'channel_names': {'0': 'T1', '1': null}} | Channel 1 has an empty name",
                "{'Channel Names': {'0': 'CT'}} | must be spelled channel_names",
                "{;'labels': {'liver': 1,;};} | line 3"
            })
    void namesWhatIsWrong(String json, String cause) throws IOException {
        write(json.replace('\'', '"').replace(';', '\n'));

        assertThatThrownBy(() -> DatasetJson.in(folder)).hasMessageContainingAll(folder.toString(), cause, "ADG-221");
    }

    private void write(String json) throws IOException {
        Files.writeString(folder.resolve("dataset.json"), json);
    }
}
