package org.asyndgan.imaging.labels;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.access.SizeLimits;
import org.asyndgan.imaging.file.ImageDecoder;
import org.asyndgan.imaging.file.ImageHeader;
import org.asyndgan.imaging.file.Palette;
import org.asyndgan.imaging.file.StoredImage;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.problem.DatasetException;
import org.asyndgan.imaging.volume.FileFormats;

/**
 * Converts a site's label files to label values, by one rule for the whole site.
 *
 * <p>If any palette has a colour, all indexed files are read as palette indices, because annotation tools store classes
 * that way. If all palettes are grey, they are read as grey values. If any label is in RGB colour, or a
 * {@code labelmap.txt} lists all colours that occur, all files are read by their colours instead.
 */
public final class LabelReader {

    private final LabelMapping mapping;
    private final Optional<Reference> reference;
    private final Optional<ColourTable> table;

    private LabelReader(LabelMapping mapping, Optional<Reference> reference, Optional<ColourTable> table) {
        this.table = table;
        this.mapping = mapping;
        this.reference = reference;
    }

    private record Reference(Path file, Palette palette) {}

    /**
     * Reads the headers of all label pictures, and their pixels if they may have one colour per class.
     *
     * @throws CodedException ADG-206 if one is not a valid image, ADG-215 if they have too many colours
     */
    public static LabelReader of(List<Path> files, LabelMapping mapping) {
        Optional<Reference> longest = Optional.empty();
        List<Path> labels = files.stream().filter(FileFormats::isPicture).toList();
        boolean hasRgb = false;
        for (Path label : labels) {
            ImageHeader header = ImageDecoder.header(label);
            hasRgb = hasRgb || (header.palette().isEmpty() && header.colours() == 3 && isInColour(label));
            Optional<Palette> coloured = header.palette().filter(Palette::isColoured);
            // Some tools store only the colours that a file uses, so choose the palette with the most colours.
            if (coloured.isPresent()
                    && longest.map(known -> known.palette().colours()).orElse(0)
                            < coloured.get().colours()) {
                longest = Optional.of(new Reference(label, coloured.get()));
            }
        }
        Optional<ColourTable> table = ColourTable.of(labels, hasRgb);
        return new LabelReader(mapping, table.isPresent() ? Optional.empty() : longest, table);
    }

    private static boolean isInColour(Path file) {
        StoredImage label = ImageDecoder.read(file);
        return !label.isLossy()
                && !label.isFloat()
                && SizeLimits.withinHeap(file, () -> label.numbers(false)).channels() > 1;
    }

    /** Returns the colours {@code #rrggbb} of the values from 1 on; empty without RGB masks or with a labelmap.txt. */
    public List<String> colours() {
        return table.map(ColourTable::unnamedColours).orElse(List.of());
    }

    /** Describes all that determines the values of a label picture, apart from its own file. */
    public String rule() {
        return List.of(
                        mapping,
                        reference.map(Reference::palette),
                        table.map(colours -> new TreeMap<>(colours.values())))
                .toString();
    }

    /** Whether indexed files are read as palette indices. */
    public boolean isByIndex() {
        return reference.isPresent();
    }

    /**
     * Returns the label values after applying the site's mapping.
     *
     * @return a single-channel image
     * @throws DatasetException ADG-215 if the label has an unknown colour, floats or meaningful alpha, if its palette
     *     differs from the site's, or if it is a JPEG
     */
    public RawImage numbers(StoredImage label, Path file) {
        return mapping.apply(unmapped(label, file));
    }

    public RawImage unmapped(StoredImage label, Path file) {
        requireExactValues(label, file);
        RawImage numbers = label.numbers(isByIndex());
        if (table.isPresent()) {
            return table.get().apply(numbers, file);
        }
        if (numbers.channels() != 1) {
            throw new DatasetException(
                    ErrorCode.LABEL_FORMAT_UNSUITABLE,
                    "Label " + file + " is in colour. Labels need one integer class per pixel: save it as greyscale or"
                            + " with a palette.");
        }
        label.palette().ifPresent(palette -> requireSamePalette(palette, numbers, file));
        return numbers;
    }

    static void requireExactValues(StoredImage label, Path file) {
        if (label.isLossy()) {
            throw new DatasetException(
                    ErrorCode.LABEL_FORMAT_UNSUITABLE,
                    "Label " + file
                            + " is compressed as a JPEG, which corrupts label values near edges."
                            + " Export the labels again as PNG or TIFF. If only JPEGs exist, convert them to grey PNG;"
                            + " inspect then prints the thresholds for --label-map.");
        }
        if (label.isFloat()) {
            throw new DatasetException(
                    ErrorCode.LABEL_FORMAT_UNSUITABLE,
                    "Label " + file
                            + " has floating-point values. Labels need one integer class per pixel: save it with 8 or"
                            + " 16 bits per sample.");
        }
        requireHarmlessAlpha(label, file);
    }

    private static void requireHarmlessAlpha(StoredImage label, Path file) {
        StoredImage.Alpha alpha = label.alpha();
        if (alpha != StoredImage.Alpha.HARMLESS) {
            throw new DatasetException(
                    ErrorCode.LABEL_FORMAT_UNSUITABLE,
                    "Label " + file
                            + (alpha == StoredImage.Alpha.CARRIES_ALL
                                    ? " has its mask only in the alpha channel; its colour is the same everywhere."
                                    : " is partly transparent where it has values, so its classes are" + " ambiguous.")
                            + " Flatten it onto black and save it as grey without alpha.");
        }
    }

    private void requireSamePalette(Palette palette, RawImage numbers, Path file) {
        if (reference.isEmpty() || palette.equals(reference.get().palette())) {
            return;
        }
        int[] histogram = numbers.histogram();
        Palette first = reference.get().palette();
        for (int index = 0; index < histogram.length; index++) {
            if (histogram[index] > 0 && !palette.agreesAt(index, first)) {
                throw new DatasetException(
                        ErrorCode.LABEL_FORMAT_UNSUITABLE,
                        "Label " + file + " shows index " + index + " of its palette as " + palette.colour(index)
                                + ", but " + reference.get().file() + " shows it as " + first.colour(index)
                                + ". An index is a class and must mean the same in all files: save the site's labels"
                                + " with one palette, or as grey.");
            }
        }
    }
}
