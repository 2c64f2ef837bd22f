package org.asyndgan.imaging.labels;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.file.ImageDecoder;
import org.asyndgan.imaging.file.Palette;
import org.asyndgan.imaging.file.StoredImage;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.problem.DatasetException;
import org.asyndgan.imaging.volume.FileFormats;
import org.asyndgan.imaging.volume.SegmentMerger;

/** The label of a picture as a folder with one binary picture per structure, such as {@code CASE/tumour.png}. */
public final class PictureFolder {

    private final SortedMap<String, Path> files;

    private PictureFolder(SortedMap<String, Path> files) {
        this.files = files;
    }

    public static boolean isOne(Path label) {
        return Files.isDirectory(label)
                && !Listing.isHidden(label)
                && Listing.all(label).stream().anyMatch(FileFormats::isPicture);
    }

    /** Lists the structures; none if the label is a file. Fails with ADG-213 if two have one name. */
    public static PictureFolder of(Path label) {
        SortedMap<String, Path> files = new TreeMap<>();
        for (Path file : Files.isDirectory(label) ? Listing.all(label) : List.<Path>of()) {
            if (FileFormats.isPicture(file)) {
                String name = Listing.name(Listing.requireDecodable(file));
                Path other = files.put(name.substring(0, name.lastIndexOf('.')), file);
                if (other != null) {
                    throw new DatasetException(
                            ErrorCode.DUPLICATE_CASE,
                            "Labels " + other + " and " + name + " name the same structure. Keep one of them.");
                }
            }
        }
        return new PictureFolder(files);
    }

    public List<String> names() {
        return List.copyOf(files.keySet());
    }

    public List<Path> files() {
        return List.copyOf(files.values());
    }

    /**
     * Merges the structures into one label. All files must have the given size.
     *
     * @param values the label value of each of the {@link #names}; 0 skips a structure
     * @param precedence label values; where two structures overlap, the earlier one wins
     * @throws DatasetException ADG-215 if a picture is not a binary mask
     */
    public SegmentMerger.Merged merge(Map<String, Integer> values, List<Integer> precedence, int height, int width) {
        var merger = new SegmentMerger(height, width, precedence);
        names().stream()
                .filter(name -> values.get(name) != 0)
                .forEach(name -> merger.add(name, values.get(name), marked(files.get(name))));
        return merger.merged();
    }

    /** The number of pixels of these structures; fails like {@link #merge}. */
    public Map<String, Double> areas(List<String> names) {
        return names.stream().collect(Collectors.toMap(name -> name, name ->
                (double) marked(files.get(name)).cardinality()));
    }

    /** The pixels that are not black or, with a colour palette, not its first entry. */
    private static BitSet marked(Path file) {
        StoredImage stored = ImageDecoder.read(file);
        LabelReader.requireExactValues(stored, file);
        RawImage image =
                stored.numbers(stored.palette().filter(Palette::isColoured).isPresent());
        int area = image.height() * image.width();
        BitSet marked = new BitSet(area);
        long foreground = 0;
        for (int p = 0; p < area; p++) {
            long value = 0;
            for (int c = 0; c < image.channels(); c++) {
                value = (value << Character.SIZE) | image.at(c * area + p);
            }
            if (value != 0 && foreground != 0 && value != foreground) {
                throw new DatasetException(
                        ErrorCode.LABEL_FORMAT_UNSUITABLE,
                        "Label " + file + " has several values, but each picture in a case's folder is one structure."
                                + " Save it as a binary mask without anti-aliasing, or use one picture with a value per"
                                + " class instead of the folder.");
            }
            if (value != 0) {
                foreground = value;
                marked.set(p);
            }
        }
        return marked;
    }
}
