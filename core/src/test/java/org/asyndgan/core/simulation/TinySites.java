package org.asyndgan.core.simulation;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntBinaryOperator;
import javax.imageio.ImageIO;
import org.asyndgan.imaging.dataset.ClassTable;
import org.asyndgan.imaging.dataset.DatasetSettings;
import org.asyndgan.imaging.dataset.Modality;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.SiteFolder;

/** One folder per site, with a few 8 x 8 images of squares. */
public final class TinySites {

    private static final int SIZE = 8;

    private TinySites() {}

    /** Site {@code i} gets {@code 5 + 3 i} cases, every fifth of them for testing. */
    public static List<Path> in(Path root, String... names) {
        List<Path> folders = new ArrayList<>();
        for (int i = 0; i < names.length; i++) {
            folders.add(site(root.resolve(names[i]), 5 + 3 * i, new SplittableRandom(i)));
        }
        return folders;
    }

    /** Loads one site's folder at the given image size. */
    public static SiteDataset read(Path folder, int size) {
        return SiteDataset.load(
                SiteFolder.open(folder), new ClassTable(List.of(0, 255)), DatasetSettings.resized(size, Modality.GREY));
    }

    /** Writes a grey PNG, and its folder, from the value at each row and column. */
    public static void write(Path file, int height, int width, IntBinaryOperator value) throws IOException {
        BufferedImage picture = new BufferedImage(width, height, BufferedImage.TYPE_BYTE_GRAY);
        for (int p = 0; p < height * width; p++) {
            picture.getRaster().setSample(p % width, p / width, 0, value.applyAsInt(p / width, p % width));
        }
        Files.createDirectories(file.getParent());
        ImageIO.write(picture, "png", file.toFile());
    }

    private static Path site(Path folder, int samples, SplittableRandom random) {
        try {
            Files.createDirectories(folder.resolve("images"));
            Files.createDirectories(folder.resolve("labels"));
            StringBuilder manifest = new StringBuilder("file,split\n");
            for (int n = 0; n < samples; n++) {
                BufferedImage image = new BufferedImage(SIZE, SIZE, BufferedImage.TYPE_BYTE_GRAY);
                BufferedImage label = new BufferedImage(SIZE, SIZE, BufferedImage.TYPE_BYTE_GRAY);
                int left = random.nextInt(4);
                int top = random.nextInt(4);
                for (int at = 0; at < SIZE * SIZE; at++) {
                    int x = at % SIZE;
                    int y = at / SIZE;
                    boolean inside = x >= left && x < left + 4 && y >= top && y < top + 4;
                    image.getRaster().setSample(x, y, 0, (inside ? 180 : 20) + random.nextInt(50));
                    label.getRaster().setSample(x, y, 0, inside ? 255 : 0);
                }
                String name = String.format("%04d.png", n);
                manifest.append(name).append(n % 5 == 4 ? ",test\n" : ",train\n");
                ImageIO.write(
                        image, "png", folder.resolve("images").resolve(name).toFile());
                ImageIO.write(
                        label, "png", folder.resolve("labels").resolve(name).toFile());
            }
            Files.writeString(folder.resolve("manifest.csv"), manifest);
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
