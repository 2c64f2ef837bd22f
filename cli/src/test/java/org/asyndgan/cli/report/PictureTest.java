package org.asyndgan.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Test;

class PictureTest {

    private final FloatTensor image = FloatTensor.of(new float[] {-1, 0, 1}, 3, 1, 1);

    @Test
    void embedsEachChannelAsAPictureOfItsOwn() {
        assertThat(Picture.of(image, false, "real")).isEqualTo(grey(-1) + grey(0) + grey(1));
    }

    @Test
    void embedsAnRgbImageAsOnePicture() {
        assertThat(Picture.of(image, true, "real")).containsOnlyOnce("<img");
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
        return Picture.of(FloatTensor.of(new float[] {value}, 1, 1, 1), false, "real");
    }
}
