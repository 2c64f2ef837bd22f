package org.asyndgan.runtime.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Test;

class ClassColoursTest {

    private static final int ORANGE = 0xFFE69F00;
    private static final int SKY_BLUE = 0xFF56B4E9;
    private static final int GREY = 0xFF4A4A4A;

    private final RunSettings run = RunSettings.DEFAULT.with(Map.of(
            "image.labels", List.of(0, 1, 5),
            "image.classNames", List.of("background", "kidney", "5"),
            "image.body", true));

    @Test
    void givesALabelTheSameColourWithAndWithoutTheBody() throws IOException {
        LabelMap withBody = LabelMap.of(1, 3, 4, new byte[] {1, 2, 3});

        assertThat(pixels(withBody)).containsExactly(GREY, ORANGE, SKY_BLUE);
        assertThat(pixels(run.classLayout().toLabels(withBody))).containsExactly(0xFF000000, ORANGE, SKY_BLUE);
    }

    @Test
    void namesEveryColourInTheLegend() {
        assertThat(ClassColours.of(run).legend())
                .containsExactly(
                        new ClassColours.Entry("body", "#4a4a4a"),
                        new ClassColours.Entry("kidney", "#e69f00"),
                        new ClassColours.Entry("label 5", "#56b4e9"));
    }

    @Test
    void givesNoTwoLabelsTheSameColour() {
        assertThat(IntStream.range(0, LabelMap.MAX_CLASSES).map(ClassColours::ofLabel))
                .doesNotHaveDuplicates()
                .doesNotContain(ClassColours.BODY);
    }

    @Test
    void rendersTheLegendBelowANarrowSheet() {
        var sheet = new BufferedImage(80, 10, BufferedImage.TYPE_INT_RGB);

        BufferedImage result = ClassColours.of(run).withLegend(sheet);

        assertThat(Arrays.stream(result.getRGB(0, 0, 80, 10, null, 0, 80))).containsOnly(0xFF000000);
        assumeTrue(hasFonts(sheet), "SKIPPED: the legend, because Java has no fonts");
        assertThat(IntStream.range(10, result.getHeight()).map(y -> result.getRGB(10, y)))
                .containsSubsequence(GREY, ORANGE, SKY_BLUE);
    }

    /** A headless JDK that was installed without its recommended packages has none. */
    private static boolean hasFonts(BufferedImage image) {
        try {
            return image.createGraphics().getFontMetrics().stringWidth("body") > 0;
        } catch (LinkageError | InternalError | RuntimeException _) {
            return false;
        }
    }

    private int[] pixels(LabelMap mask) throws IOException {
        return ImageIO.read(new ByteArrayInputStream(Drawing.mask(mask, run))).getRGB(0, 0, 3, 1, null, 0, 3);
    }
}
