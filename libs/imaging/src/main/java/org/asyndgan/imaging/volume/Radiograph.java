package org.asyndgan.imaging.volume;

import java.nio.file.Path;
import java.util.DoubleSummaryStatistics;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.dicom.DicomFile;
import org.asyndgan.imaging.dicom.Tag;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.volume.VolumeFormat.Use;

/** Recognises and decodes DICOM radiographs. They are projections, so each file is a picture and not a slice of a volume. */
public final class Radiograph {

    /** Computed, digital and film radiography, mammography, dental X-rays, angiography and fluoroscopy. */
    private static final Set<String> MODALITIES = Set.of("CR", "DX", "RG", "MG", "IO", "PX", "XA", "RF");

    /** Rotational angiography and tomosynthesis export the slices of a volume under these modalities, each with its position. */
    private static final Set<String> ALSO_VOLUMES = Set.of("XA", "MG");

    private static final int WHITE = 65_535;

    private Radiograph() {}

    /** Whether the entry is a radiograph, or a folder whose DICOM images all are. Damaged files do not count. */
    public static boolean isOne(Path entry) {
        try {
            boolean isFound = false;
            for (Iterator<Path> files = DicomScan.filesOf(entry).iterator(); files.hasNext(); ) {
                Optional<DicomFile> image = readable(files.next()).filter(DicomScan::isImage);
                if (image.isPresent() && !isOne(image.get())) {
                    return false;
                }
                isFound |= image.isPresent();
            }
            return isFound;
        } catch (CodedException e) {
            // Loading the entry will fail, and explain why.
            return false;
        }
    }

    static boolean isOne(DicomFile file) {
        String modality = file.text(Tag.MODALITY).orElse("");
        boolean hasPosition =
                file.text(Tag.POSITION).filter(text -> !text.isBlank()).isPresent();
        return MODALITIES.contains(modality) && !(hasPosition && ALSO_VOLUMES.contains(modality));
    }

    private static Optional<DicomFile> readable(Path file) {
        try {
            return Optional.of(DicomFile.read(file));
        } catch (CodedException e) {
            return Optional.empty();
        }
    }

    /**
     * Decodes an entry that {@link #isOne} accepts, as a viewer shows it: its range of values is scaled to 16 bits, and
     * padding is black.
     *
     * @throws CodedException ADG-206 if it is damaged or unsupported, or a folder with several radiographs
     */
    public static RawImage read(Path entry) {
        DicomSlice slice = DicomSlice.of(DicomFile.read(onlyFile(entry)), Use.IMAGE);
        float[] values = slice.values();
        DoubleSummaryStatistics range = IntStream.range(0, values.length)
                .mapToDouble(p -> values[p])
                .filter(Double::isFinite)
                .summaryStatistics();
        double black = slice.isInverted() ? range.getMax() : range.getMin();
        double scale = range.getMax() > range.getMin() ? WHITE / (range.getMax() - range.getMin()) : 0;
        return RawImage.grey(
                slice.height(),
                slice.width(),
                16,
                p -> Float.isFinite(values[p]) ? (int) Math.round(Math.abs(values[p] - black) * scale) : 0);
    }

    /** Returns the size of an entry without decoding its pixels, or fails like {@link #read}. */
    public static Size size(Path entry) {
        DicomFile file = DicomFile.read(onlyFile(entry));
        DicomSlice.requireSupported(file, Use.IMAGE);
        return new Size(file.number(Tag.ROWS, 0), file.number(Tag.COLUMNS, 0));
    }

    private static Path onlyFile(Path entry) {
        List<DicomScan> scans = DicomScan.in(entry);
        if (scans.size() != 1) {
            throw new CodedException(
                    ErrorCode.IMAGE_UNREADABLE,
                    entry + " holds " + scans.size() + " radiographs with pixels, but a case must have one."
                            + " Make each labelled radiograph a case of its own, as images/CASE.dcm.");
        }
        return scans.get(0).files().get(0);
    }

    /** A size in pixels. */
    public record Size(int height, int width) {}
}
