package org.asyndgan.imaging.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.volume.Plane;
import org.junit.jupiter.api.Test;

class DatasetSettingsTest {

    private static final List<Modality> GREY = List.of(Modality.parse("grey"));

    @Test
    void refusesATinyImage() {
        assertThatThrownBy(() -> DatasetSettings.resized(4, Modality.GREY))
                .hasMessage("An image size of 4 pixels is too small for the networks; set --image-size to 8 or more");
    }

    @Test
    void refusesAWindowLargerThanTheScaledImage() {
        assertThatThrownBy(() -> DatasetSettings.of(64, Fit.CROP, 32, GREY, 0, Plane.NONE))
                .hasMessage("Images scaled to a load size of 32 pixels are smaller than the image size, 64; set"
                        + " image.loadSize to 64 or more, or to 0 for the native resolution");
    }

    @Test
    void refusesALoadSizeThatWouldBeIgnored() {
        assertThatThrownBy(() -> DatasetSettings.of(64, Fit.RESIZE, 96, GREY, 0, Plane.NONE))
                .hasMessageContainingAll("96", "image.fit CROP");
    }

    @Test
    void refusesVolumesWithoutASpacing() {
        assertThatThrownBy(() -> DatasetSettings.of(64, Fit.CROP, 0, GREY, 0, Plane.AXIAL))
                .hasMessageContaining("--image-spacing");
    }

    @Test
    void resizingKeepsTheAspect() {
        // 520 · 64 / 696 = 47.8.
        assertThat(DatasetSettings.resized(64, Modality.GREY).scaled(520, 696, 1, 1))
                .isEqualTo(new Resize(48, 64));
    }
}
