package org.asyndgan.imaging.labels;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.TextFile;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.access.SizeLimits;
import org.asyndgan.imaging.file.ImageDecoder;
import org.asyndgan.imaging.file.StoredImage;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.problem.DatasetException;

/**
 * The label values of masks that have one colour per class. Black is the background.
 *
 * @param values the label value of each colour 0xRRGGBB
 * @param names the label value of each class; empty without a {@code labelmap.txt}
 */
public record ColourTable(Map<Integer, Integer> values, Map<String, Integer> names) {

    /** More unnamed colours than this are taken for anti-aliasing. */
    private static final int MAX_COLOURS = 32;

    public static final String FILE_NAME = "labelmap.txt";

    /** Stands for any colour of 16 bits per sample except black. No table contains it. */
    private static final int DEEP = -1;

    private static final String BYTE = "\\s*(25[0-5]|2[0-4]\\d|1?\\d?\\d)\\s*";
    private static final Pattern LINE = Pattern.compile("([^:]+):" + BYTE + "," + BYTE + "," + BYTE + "(?::.*)?");

    /** Reads the {@code labelmap.txt} of CVAT's VOC export from the site's folder or its parent. */
    public static Optional<ColourTable> in(Path siteFolder) {
        return file(siteFolder).map(ColourTable::read);
    }

    public static Optional<Path> file(Path siteFolder) {
        Path folder = siteFolder.toAbsolutePath().normalize();
        return Stream.concat(Stream.of(folder), Stream.ofNullable(folder.getParent()))
                .flatMap(place -> Listing.named(place, FILE_NAME, ErrorCode.LABEL_FORMAT_UNSUITABLE).stream())
                .findFirst();
    }

    private static ColourTable read(Path file) {
        List<String> lines;
        try {
            lines = TextFile.read(file).lines().toList();
        } catch (IOException e) {
            throw invalid("File " + file + " cannot be read: " + FileErrors.reason(e) + ".");
        }
        Map<Integer, Integer> values = new HashMap<>();
        Map<String, Integer> names = new LinkedHashMap<>();
        int next = 1;
        for (int i = 0; i < lines.size(); i++) {
            String text = lines.get(i).strip();
            if (text.isEmpty() || text.startsWith("#")) {
                continue;
            }
            Matcher line = LINE.matcher(text);
            String place = "Line " + (i + 1) + " of " + file;
            if (!line.matches()) {
                throw invalid(place + " is not valid. Write NAME:RED,GREEN,BLUE:: with numbers from 0 to 255.");
            }
            int colour = rgb(
                    Integer.parseInt(line.group(2)), Integer.parseInt(line.group(3)), Integer.parseInt(line.group(4)));
            String name = line.group(1).strip();
            // CVAT does not always list the background first.
            int value = colour == 0 || name.equalsIgnoreCase("background") ? 0 : next++;
            if (values.put(colour, value) != null || names.put(name, value) != null || value >= LabelMap.MAX_CLASSES) {
                throw invalid(place + " repeats a name or a colour, or exceeds " + LabelMap.MAX_CLASSES
                        + " classes. Give each class its own name and colour.");
            }
        }
        values.put(0, 0);
        return new ColourTable(values, names);
    }

    /**
     * Returns the table for a site's label files; empty if they hold numbers.
     *
     * @param hasRgb whether a label has colours without a palette
     */
    static Optional<ColourTable> of(List<Path> labels, boolean hasRgb) {
        Optional<ColourTable> named = labels.stream()
                .findFirst()
                .flatMap(label -> in(label.toAbsolutePath().getParent().getParent()));
        if (named.isPresent()) {
            return named.filter(table -> hasRgb
                    || labels.stream().allMatch(label -> table.values.keySet().containsAll(coloursIn(label))));
        }
        if (!hasRgb) {
            return Optional.empty();
        }
        SortedSet<Integer> found = new TreeSet<>(List.of(0));
        for (Path label : labels) {
            found.addAll(coloursIn(label).tailSet(0));
            if (found.size() > MAX_COLOURS + 1) {
                throw invalid("With label " + label + ", the site's labels have more than " + MAX_COLOURS
                        + " colours, but each colour is a class."
                        + " Export them again without anti-aliasing, or list the classes in a labelmap.txt.");
            }
        }
        Map<Integer, Integer> values = new HashMap<>();
        found.forEach(colour -> values.put(colour, values.size()));
        return Optional.of(new ColourTable(values, Map.of()));
    }

    /** Returns the colours of a file; none if it is lossy or floating-point, which {@link LabelReader} rejects. */
    private static SortedSet<Integer> coloursIn(Path file) {
        StoredImage label = ImageDecoder.read(file);
        SortedSet<Integer> found = new TreeSet<>();
        if (!label.isLossy() && !label.isFloat()) {
            RawImage pixels = SizeLimits.withinHeap(file, () -> label.numbers(false));
            for (int p = 0; p < pixels.height() * pixels.width(); p++) {
                found.add(colourAt(pixels, p));
            }
        }
        return found;
    }

    /** Converts a grey or RGB image to label values; fails with ADG-215 if a colour is not in the table. */
    RawImage apply(RawImage pixels, Path file) {
        return RawImage.grey(pixels.height(), pixels.width(), 8, p -> {
            int colour = colourAt(pixels, p);
            Integer value = values.get(colour);
            if (value == null) {
                throw invalid(
                        "Label " + file
                                + (colour == DEEP
                                        ? " has 16 bits per sample, but the site's labels are read as colours. Save it with 8."
                                        : " has the colour " + hex(colour)
                                                + ", which labelmap.txt does not list. Add its class, or export the labels again without anti-aliasing."));
            }
            return value;
        });
    }

    /** The colours of the values from 1 on; empty if the classes have names. */
    List<String> unnamedColours() {
        return names.isEmpty()
                ? values.keySet().stream()
                        .sorted()
                        .skip(1)
                        .map(ColourTable::hex)
                        .toList()
                : List.of();
    }

    private static int colourAt(RawImage pixels, int p) {
        int stride = pixels.channels() == 1 ? 0 : pixels.height() * pixels.width();
        int colour = rgb(pixels.at(p), pixels.at(stride + p), pixels.at(2 * stride + p));
        return pixels.bits() == 8 || colour == 0 ? colour : DEEP;
    }

    private static int rgb(int red, int green, int blue) {
        return (red << 16) | (green << 8) | blue;
    }

    private static String hex(int colour) {
        return String.format(Locale.ROOT, "#%06x", colour);
    }

    private static DatasetException invalid(String message) {
        return new DatasetException(ErrorCode.LABEL_FORMAT_UNSUITABLE, message);
    }
}
