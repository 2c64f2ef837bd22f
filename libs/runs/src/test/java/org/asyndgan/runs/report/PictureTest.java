package org.asyndgan.runs.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.scan.IntensityMapping;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PictureTest {

    private final FloatTensor image = FloatTensor.of(new float[] {-1, 0, 1}, 3, 1, 1);

    @Test
    void embedsEachChannelAsAPictureOfItsOwn() {
        assertThat(Picture.of(image, runWith("T1", "T2", "FLAIR"), "real")).isEqualTo(grey(-1) + grey(0) + grey(1));
    }

    @ParameterizedTest
    @EnumSource
    void showsCtInASoftTissueAndABoneWindow(IntensityMapping mapping) {
        RunSettings run = runWith("CT").with("image.mapping", mapping.name());
        float mandible = mapping.of(Modality.parse("CT")).normalized(850);

        assertThat(Picture.of(FloatTensor.of(new float[] {mandible}, 1, 1, 1), run, "real"))
                .isEqualTo(grey(1) + grey(0.5f));
    }

    @Test
    void showsAnotherCtWindowOfTheRunFirst() {
        assertThat(ChannelView.allOf(runWith("CT:-1350..150", "PET:0..5")))
                .extracting(ChannelView::name)
                .containsExactly(
                        "CT in the run's window (-1350 to 150 HU)",
                        "CT in a soft-tissue window (-160 to 240 HU)",
                        "CT in a bone window (-500 to 1300 HU)",
                        "PET");
    }

    @Test
    void embedsAnRgbImageAsOnePicture() {
        assertThat(Picture.of(image, runWith("R", "G", "B"), "real")).containsOnlyOnce("<img");
    }

    @Test
    void showsRealBesideSyntheticBelowALegend() {
        RunSettings run = RunSettings.DEFAULT.with(Map.of(
                "image.labels",
                List.of(0, 1, 7),
                "image.classNames",
                List.of("background", "a<b", "7"),
                "image.channels",
                List.of("T1", "T2", "FLAIR")));
        var sample = new TrainingSample(image, LabelMap.of(1, 1, 3, new byte[] {2}));

        assertThat(Picture.sideBySide(List.of(new Picture.Pair(sample, sample, "mercy")), run))
                .containsSubsequence(
                        "#e69f00\"></span>a&lt;b",
                        "#56b4e9\"></span>label 7",
                        "T1, T2, FLAIR",
                        "<figcaption>real<",
                        "alt=\"real\"",
                        "alt=\"mask\"",
                        "<figcaption>synthetic<",
                        "alt=\"synthetic\"",
                        "alt=\"mask\"");
    }

    private static String grey(float value) {
        return Picture.of(FloatTensor.of(new float[] {value}, 1, 1, 1), runWith("grey"), "real");
    }

    private static RunSettings runWith(String... channels) {
        return RunSettings.DEFAULT.with("image.channels", List.of(channels));
    }
}
