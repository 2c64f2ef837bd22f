package org.asyndgan.imaging.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatasetJsonTest {

    @TempDir
    Path folder;

    @Test
    void readsWhatNnUNetNeedsAndPassesOverTheRest() throws IOException {
        write(
                """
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
        assertThat(read.labels()).containsExactly(entry("background", 0), entry("PZ", 1), entry("TZ", 2));
        assertThat(read.numTraining()).isEqualTo(32);
        assertThat(read.fileEnding()).isEqualTo(".nii.gz");
    }

    @Test
    void writesTheNamesThatNnUNetReads() throws IOException {
        DatasetJson written = new DatasetJson(Map.of(0, "grey"), Map.of("background", 0), 7, ".png");

        written.writeTo(folder);

        assertThat(folder.resolve("dataset.json"))
                .content()
                .isEqualToIgnoringWhitespace(
                        """
                        {"channel_names": {"0": "grey"}, "labels": {"background": 0}, "numTraining": 7,
                         "file_ending": ".png"}
                        """);
        assertThat(DatasetJson.in(folder)).isEqualTo(written);
    }

    @Test
    void saysWhatIsMissing() throws IOException {
        write("{\"channel_names\": {\"0\": \"CT\"}, \"labels\": {\"background\": 0}, \"numTraining\": 1}");

        assertThatThrownBy(() -> DatasetJson.in(folder))
                .isInstanceOf(DatasetException.class)
                .hasMessageStartingWith(folder.resolve("dataset.json")
                        + " is not an nnU-Net v2 dataset.json: Missing required creator property 'file_ending'")
                .hasMessageEndingWith("It needs channel_names, labels (one integer per name), numTraining and"
                        + " file_ending. (ADG-221)");
    }

    @Test
    void refusesRegionsOfSeveralLabels() throws IOException {
        write(
                """
                {"channel_names": {"0": "CT"}, "labels": {"background": 0, "tumour": [1, 2]}, "numTraining": 1,
                 "file_ending": ".png"}
                """);

        assertThatThrownBy(() -> DatasetJson.in(folder)).hasMessageContaining("one integer per name");
    }

    private void write(String json) throws IOException {
        Files.writeString(folder.resolve("dataset.json"), json);
    }
}
