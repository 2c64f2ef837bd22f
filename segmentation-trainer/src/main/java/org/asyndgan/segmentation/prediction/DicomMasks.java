package org.asyndgan.segmentation.prediction;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.annotation.DicomLabels;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.layout.ScanTree;
import org.asyndgan.imaging.output.dicom.PredictedLabel;
import org.asyndgan.imaging.output.dicom.PredictedLabel.Kind;
import org.asyndgan.imaging.output.dicom.PredictedLabel.Origin;
import org.asyndgan.imaging.output.dicom.PredictedLabel.Structure;
import org.asyndgan.imaging.patients.Watermark;
import org.asyndgan.imaging.scan.Scan;
import org.asyndgan.imaging.volume.DicomScan;
import org.asyndgan.imaging.volume.Slices;
import org.asyndgan.runtime.page.ClassColours;

/**
 * Writes the masks of a {@link Prediction} as DICOM objects that refer to their scans.
 *
 * @param version of AsynDGAN
 * @param clock in the local time zone, which DICOM assumes
 */
public record DicomMasks(Kind kind, String version, Clock clock) {

    String ending() {
        return "." + kind.name().toLowerCase(Locale.ROOT) + ".dcm";
    }

    /** The masks refer to the first channel. A class with several names gets its first.
     *
     * @throws CodedException ADG-627 if that channel is not a DICOM volume with a position
     */
    PredictedLabel labelOf(ScanTree.Case source, Scan scan, ClassTable classes) {
        Optional<Slices> volume = scan.volume().filter(Slices::isPlaced);
        Optional<DicomScan> series = seriesOf(source);
        if (volume.isEmpty() || series.isEmpty()) {
            throw new CodedException(
                    ErrorCode.PREDICTION_INPUT_INVALID,
                    "Image " + scan.files().first() + " is not a DICOM volume with positions, so no " + kind
                            + " can refer to it. Pass its DICOM series to --predict, or leave out --dicom.");
        }
        List<Structure> structures = IntStream.range(1, classes.classes())
                .mapToObj(k -> new Structure(
                        ClassColours.displayName(classes.name(k).split(" or ", 2)[0]), ClassColours.ofLabel(k)))
                .toList();
        return new PredictedLabel(series.get(), volume.get().voxelGrid(), structures);
    }

    private static Optional<DicomScan> seriesOf(ScanTree.Case source) {
        return source.part()
                .or(() -> DicomScan.in(source.files().first()).stream().findFirst());
    }

    /** Whether an existing mask refers to this case, whose folder may have held another patient's scan before. */
    static boolean belongsTo(Path mask, ScanTree.Case source) {
        try {
            List<DicomScan> series = seriesOf(source).stream().toList();
            return DicomLabels.in(mask).stream()
                    .anyMatch(label -> !label.references()
                            .scansAmong(series, DicomScan::identifiers)
                            .isEmpty());
        } catch (CodedException _) {
            // A damaged mask or scan needs the user's decision too.
            return false;
        }
    }

    void write(Path file, PredictedLabel label, LabelMap mask, String network) throws IOException {
        var origin = new Origin(network, version, LocalDateTime.now(clock));
        label.write(file, kind, mask::at, origin, hash -> Watermark.ofPrediction(network, hash));
    }
}
