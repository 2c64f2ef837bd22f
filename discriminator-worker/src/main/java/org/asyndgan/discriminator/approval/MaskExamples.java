package org.asyndgan.discriminator.approval;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.PrivateFiles;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.output.PngFile;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.runtime.page.ClassColours;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A folder with one PNG file per open run, which shows some of the masks that the site would share in it. */
public record MaskExamples(Path folder) {

    private static final int COLUMNS = 4;
    private static final int COUNT = 16;
    private static final int FRAME_COLOUR = 0x808080;
    private static final int TEXT_WIDTH = 64;
    private static final String SYMBOLS = " .#o+x*=%";
    private static final Logger LOG = LoggerFactory.getLogger(MaskExamples.class);

    /** Selects the eight masks with the most edges, which are the most likely to show text, then the first eight others. */
    public static List<LabelMap> select(List<SharedMask> masks) {
        int[] edges = masks.stream().mapToInt(mask -> edges(mask.labels())).toArray();
        List<Integer> indices = IntStream.range(0, masks.size()).boxed().toList();
        Stream<Integer> mostDetailed =
                indices.stream().sorted(Comparator.comparingInt(i -> -edges[i])).limit(COUNT / 2);
        return Stream.concat(mostDetailed, indices.stream())
                .distinct()
                .limit(COUNT)
                .map(i -> masks.get(i).labels())
                .toList();
    }

    private static int edges(LabelMap mask) {
        int edges = 0;
        for (int p = 1; p < mask.size(); p++) {
            edges += mask.at(p) == mask.at(p - 1) ? 0 : 1;
        }
        return edges;
    }

    /** Replaces a run's examples with these square masks. An empty list or a full disk leaves the run without examples. */
    public void replace(RunSettings run, List<LabelMap> masks) {
        remove(run.name());
        if (masks.isEmpty()) {
            return;
        }
        try {
            PrivateFiles.createFolder(folder);
            PngFile.writePrivate(file(run.name()), render(masks, ClassColours.of(run, masks.get(0))));
        } catch (IOException | UncheckedIOException e) {
            LOG.warn("Cannot save the example masks run={} because={}", run.name(), FileErrors.reason(e));
        }
    }

    /** Deletes a run's examples, if it has any. */
    public void remove(String run) {
        try {
            Files.deleteIfExists(file(run));
        } catch (IOException e) {
            LOG.warn("Cannot delete the example masks run={} because={}", run, FileErrors.reason(e));
        }
    }

    private static BufferedImage render(List<LabelMap> masks, ClassColours classes) {
        int size = masks.get(0).width();
        int cell = size + 1;
        int[] colours = classes.rgb();
        int rows = (masks.size() + COLUMNS - 1) / COLUMNS;
        var sheet = new BufferedImage(COLUMNS * cell, rows * cell, BufferedImage.TYPE_INT_RGB);
        for (int y = 0; y < sheet.getHeight(); y++) {
            for (int x = 0; x < sheet.getWidth(); x++) {
                int index = y / cell * COLUMNS + x / cell;
                boolean isMask = index < masks.size() && x % cell < size && y % cell < size;
                sheet.setRGB(x, y, isMask ? colours[masks.get(index).at(y % cell * size + x % cell)] : FRAME_COLOUR);
            }
        }
        return classes.withLegend(sheet);
    }

    public Path file(String run) {
        return folder.resolve(run + ".png");
    }

    /** Returns the content of a run's file; empty if it cannot be read. */
    public Optional<byte[]> png(String run) {
        try {
            return Optional.of(Files.readAllBytes(file(run)));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Renders a run's first example for a terminal, with one symbol per colour; empty if the file cannot be read. */
    public Optional<String> firstAsText(String run) {
        try {
            return Optional.ofNullable(ImageIO.read(file(run).toFile())).map(MaskExamples::asText);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static String asText(BufferedImage sheet) {
        int size = sheet.getWidth() / COLUMNS - 1;
        List<Integer> colours = new ArrayList<>(List.of(0, ClassColours.BODY));
        while (colours.size() < SYMBOLS.length()) {
            colours.add(ClassColours.ofLabel(colours.size() - 1));
        }
        StringBuilder text = new StringBuilder();
        // A character is about twice as high as it is wide.
        for (int y = 0; y < TEXT_WIDTH; y += 2) {
            text.append('|');
            for (int x = 0; x < TEXT_WIDTH; x++) {
                int index = colours.indexOf(sheet.getRGB(x * size / TEXT_WIDTH, y * size / TEXT_WIDTH) & 0xFFFFFF);
                text.append(index < 0 ? '?' : SYMBOLS.charAt(index));
            }
            text.append("|\n");
        }
        return text.toString();
    }
}
