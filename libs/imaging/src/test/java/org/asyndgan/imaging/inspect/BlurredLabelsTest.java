package org.asyndgan.imaging.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.geom.Point2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.labels.LabelMapping;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.prepared.TestImages;
import org.asyndgan.imaging.problem.DatasetException;
import org.asyndgan.imaging.problem.Warning;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows the advice for masks that were resized with interpolation or JPEG-compressed. */
class BlurredLabelsTest {

    private static final int SIDE = 96;

    @TempDir
    Path root;

    /** The second class is only in the later cases. Discs are drawn at {@code drawnAt} pixels, and then resized. */
    @ParameterizedTest
    @CsvSource({
        "1000, false, 255, 255, 20",
        "1000, false, 255, 255, 5",
        "30, false, 255, 255, 20",
        "1000, false, 100, 200, 20",
        "40, false, 10, 30, 20",
        "96, true, 255, 255, 20",
        "96, true, 80, 160, 20",
        "1000, true, 128, 255, 20"
    })
    void theAdviceRestoresTheClasses(int drawnAt, boolean isJpeg, int first, int second, int radius)
            throws IOException {
        Random random = new Random(1);
        for (int i = 0; i < 6; i++) {
            double row = 35 + 4.3 * i;
            int right = i < 2 ? 0 : second;
            var resized = new Resize(SIDE, SIDE).of(drawnAt, drawnAt, p -> {
                int line = p / drawnAt;
                double x = (double) (p % drawnAt) * SIDE / drawnAt;
                double y = (double) line * SIDE / drawnAt - row;
                return Point2D.distance(x, y, 24, 0) < radius
                        ? first
                        : Point2D.distance(x, y, 70, 0) < radius ? right : 0;
            });
            int[] label = IntStream.range(0, SIDE * SIDE)
                    .map(p -> Math.round(resized.at(p)))
                    .toArray();
            TestImages.grey(root.resolve("a/labels/" + i + ".png"), SIDE, isJpeg ? compressed(label) : label);
            TestImages.grey(
                    root.resolve("a/images/" + i + ".png"),
                    SIDE,
                    random.ints(SIDE * SIDE, 0, 256).toArray());
        }

        String advice = objections(DatasetFolder.open(root));

        assertThat(advice).containsOnlyOnce("--label-map").containsIgnoringCase("threshold");
        String rules = advice.replaceFirst(".*--label-map ([-=,\\d]+\\d).*", "$1");
        DatasetFolder mapped = DatasetFolder.open(root).with(LabelMapping.parse(List.of(rules.split(",", -1))));
        assertThat(objections(mapped)).isEmpty();
        assertThat(DatasetSummary.of(mapped).classes().values())
                .isEqualTo(IntStream.of(0, first, second).distinct().boxed().toList());
    }

    private static String objections(DatasetFolder folder) {
        try {
            return Inspection.of(folder, DatasetSummary.of(folder)).seriousWarnings().stream()
                    .map(Warning::text)
                    .collect(Collectors.joining(" "));
        } catch (DatasetException e) {
            return e.getMessage();
        }
    }

    private static int[] compressed(int[] label) throws IOException {
        var image = new BufferedImage(SIDE, SIDE, BufferedImage.TYPE_BYTE_GRAY);
        image.getRaster().setPixels(0, 0, SIDE, SIDE, label);
        var jpeg = new ByteArrayOutputStream();
        assertThat(ImageIO.write(image, "jpg", jpeg)).isTrue();
        return ImageIO.read(new ByteArrayInputStream(jpeg.toByteArray()))
                .getRaster()
                .getPixels(0, 0, SIDE, SIDE, new int[label.length]);
    }
}
