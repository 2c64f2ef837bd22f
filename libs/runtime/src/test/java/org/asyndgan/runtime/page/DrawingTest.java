package org.asyndgan.runtime.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import javax.imageio.ImageIO;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Test;

class DrawingTest {

    private final RunSettings run = RunSettings.DEFAULT.with("image.channels", List.of("T1", "T2", "FLAIR"));
    private final byte[] pixels = {1, 2, 3, 4, 5, 6};
    private final FloatTensor image = EightBit.decode(pixels, 3, 1, 2);
    private final LabelMap labels = LabelMap.of(1, 2, 2, new byte[] {0, 1});

    @Test
    void rendersThreeChannelsInColourOnlyIfTheyAreRgb() throws IOException {
        assertThat(row(Drawing.image(image, true))).containsExactly(0xFF010305, 0xFF020406);
        assertThat(row(Drawing.image(image, false)))
                .containsExactly(0xFF010101, 0xFF020202, 0xFF030303, 0xFF040404, 0xFF050505, 0xFF060606);
    }

    @Test
    void repeatsTheOverlayOnEveryTile() throws IOException {
        int orange = 0xFFE69F00;
        assertThat(row(Drawing.OVERLAY.png(labels, image, run))).containsExactly(0, orange, 0, orange, 0, orange);
        assertThat(row(Drawing.MASK.png(labels, image, run))).containsExactly(0xFF000000, orange);
    }

    private static int[] row(byte[] png) throws IOException {
        BufferedImage read = ImageIO.read(new ByteArrayInputStream(png));
        return read.getRGB(0, 0, read.getWidth(), 1, null, 0, read.getWidth());
    }
}
