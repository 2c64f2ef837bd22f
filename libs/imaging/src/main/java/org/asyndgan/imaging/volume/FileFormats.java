package org.asyndgan.imaging.volume;

import com.twelvemonkeys.imageio.plugins.tiff.BigTIFFImageReaderSpi;
import com.twelvemonkeys.imageio.plugins.tiff.TIFFImageReaderSpi;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.imageio.spi.ImageReaderSpi;

/**
 * The table of the file formats of images and labels. Every command finds and decodes files by it, and its messages name
 * the formats from it, so a new format is one more entry.
 */
public final class FileFormats {

    private static final List<PictureFormat> PICTURES = List.of(
            new PictureFormat("PNG", List.of("png"), List.of()),
            new PictureFormat(
                    "TIFF", List.of("tif", "tiff"), List.of(TIFFImageReaderSpi::new, BigTIFFImageReaderSpi::new)),
            new PictureFormat("JPEG", List.of("jpg", "jpeg"), List.of()),
            new PictureFormat("BMP", List.of("bmp"), List.of()),
            new PictureFormat("GIF", List.of("gif"), List.of()));

    /** The first format that recognises a file or folder reads it. */
    static final List<VolumeFormat> VOLUMES = List.of(
            new NiftiFile(),
            new NiftiPair(),
            new NrrdFile(),
            new MetaImageFile(),
            new MghFile(),
            new MincFile(),
            new AfniFile(),
            DicomSeries.FORMAT);

    private FileFormats() {}

    /** Whether the path is a visible regular file with the extension of a picture. */
    public static boolean isPicture(Path file) {
        return hasPictureExtension(file) && !file.getFileName().toString().startsWith(".") && Files.isRegularFile(file);
    }

    public static boolean hasPictureExtension(Path file) {
        String name = file.getFileName().toString();
        int dot = name.lastIndexOf('.');
        String extension = name.substring(dot + 1).toLowerCase(Locale.ROOT);
        return dot > 0
                && PICTURES.stream().anyMatch(format -> format.extensions().contains(extension));
    }

    /** Whether the entry belongs to a volume in another file, so that it is neither a case nor a skipped file. */
    public static boolean isPartOfVolume(Path entry) {
        return VolumeFiles.isCompanion(entry) || VOLUMES.stream().anyMatch(format -> format.isDataFile(entry));
    }

    /** The readers of the picture formats that the JDK does not decode for us. */
    public static List<ImageReaderSpi> picturePlugins() {
        return PICTURES.stream()
                .flatMap(format -> format.plugins().stream())
                .map(Supplier::get)
                .toList();
    }

    /** Whether the JDK decodes the pictures that have this format name in ImageIO. */
    public static boolean isDecodedByJdk(String name) {
        return PICTURES.stream()
                .anyMatch(format ->
                        format.plugins().isEmpty() && format.extensions().contains(name.toLowerCase(Locale.ROOT)));
    }

    /** Names all formats, as alternatives for a message. */
    public static String names() {
        return alternatives(Stream.concat(
                PICTURES.stream().map(PictureFormat::name), VOLUMES.stream().map(VolumeFormat::name)));
    }

    public static String pictureNames() {
        return alternatives(PICTURES.stream().map(PictureFormat::name));
    }

    static String volumeNames() {
        return alternatives(VOLUMES.stream().map(VolumeFormat::name));
    }

    private static String alternatives(Stream<String> names) {
        List<String> all = names.distinct().toList();
        return String.join(", ", all.subList(0, all.size() - 1)) + " or " + all.getLast();
    }

    /**
     * A format that ImageIO decodes.
     *
     * @param extensions in lower case
     * @param plugins its readers; none if the JDK's own is used
     */
    private record PictureFormat(String name, List<String> extensions, List<Supplier<ImageReaderSpi>> plugins) {}
}
