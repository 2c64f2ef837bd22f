package org.asyndgan.segmentation.prediction;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.layout.ScanTree;
import org.asyndgan.imaging.output.PngFile;
import org.asyndgan.imaging.output.dicom.PredictedLabel;
import org.asyndgan.imaging.patients.Watermark;
import org.asyndgan.imaging.scan.Scan;
import org.asyndgan.imaging.scan.ScanFiles;

/**
 * The output folder of a {@link Prediction}: where each mask goes, and what becomes of an earlier one.
 *
 * @param inputs the images, whose subfolders the masks repeat
 * @param network names the weights and the scale in each mask's {@link Watermark}
 */
record MaskOutput(
        Path out,
        ScanTree inputs,
        MaskLegend legend,
        String network,
        boolean overwrite,
        boolean skipExisting,
        Optional<DicomMasks> dicom) {

    /** The path of a case's mask below the output folder. */
    Path mask(ScanFiles files) {
        String ending = dicom.map(DicomMasks::ending).orElse(files.isVolume() ? ".nii.gz" : ".png");
        return inputs.relative(files.first()).resolveSibling(files.name() + ending);
    }

    /** Prepares the writing of a case's mask, so that a case which can have none fails before it is segmented. */
    Consumer<LabelMap> writerOf(ScanTree.Case source, Scan scan, StagingFolder staging) {
        Optional<PredictedLabel> label = dicom.map(masks -> masks.labelOf(source, scan, legend.classes()));
        Path target = out.resolve(mask(scan.files()));
        return mask -> {
            try {
                if (label.isPresent()) {
                    staging.write(target, file -> dicom.orElseThrow().write(file, label.get(), mask, network));
                } else {
                    staging.write(out.resolve(MaskLegend.FILE_NAME), file -> Files.write(file, legend.json()));
                    staging.write(target, file -> writeValues(file, scan, mask));
                }
            } catch (IOException | UncheckedIOException e) {
                throw notWritten(out, e);
            }
        };
    }

    private void writeValues(Path file, Scan scan, LabelMap mask) throws IOException {
        List<Integer> values = legend.legend().values();
        String mark = Watermark.ofPrediction(network, scan, p -> values.get(mask.at(p)));
        if (scan.volume().isPresent()) {
            scan.volume().get().writeLabels(file, p -> values.get(mask.at(p)), mark);
        } else {
            PngFile.write(file, mask, values, mark);
        }
    }

    static CodedException notWritten(Path path, Exception cause) {
        return new CodedException(
                ErrorCode.PREDICTION_NOT_WRITTEN,
                "The masks cannot be written: " + FileErrors.reason(cause) + " (" + path
                        + "). Free up disk space, or pass a writable folder to --out.",
                cause);
    }

    /** Whether a case needs no new mask. One that names no network may be a user's correction, and so is kept too. */
    boolean keeps(ScanTree.Case source) {
        Path mask = out.resolve(mask(source.files()));
        return skipExisting
                && Files.exists(mask)
                && Watermark.networkOf(mask).orElse(network).equals(network)
                && (dicom.isEmpty() || DicomMasks.belongsTo(mask, source));
    }

    /** Fails with ADG-627 if the masks of these cases would replace images or masks, or contradict the folder's legend. */
    void requireRoomFor(List<ScanFiles> cases) throws IOException {
        requireApartFromImages(cases);
        requireNoOverwrite(cases);
        legend.requireSameIn(out);
    }

    private void requireApartFromImages(List<ScanFiles> cases) throws IOException {
        Set<Path> folders = new HashSet<>();
        for (Path input : inputs.images()) {
            folders.add(input.getParent().toRealPath());
        }
        for (ScanFiles files : cases) {
            Path folder = out.toAbsolutePath().normalize().resolve(mask(files)).getParent();
            if (Files.exists(folder) && folders.contains(folder.toRealPath())) {
                throw overwriting(folder);
            }
        }
    }

    static CodedException overwriting(Path folder) {
        return new CodedException(
                ErrorCode.PREDICTION_INPUT_INVALID,
                "The masks would overwrite the images in " + folder + ". Pass a different folder to --out.");
    }

    private void requireNoOverwrite(List<ScanFiles> files) {
        long existing = files.stream()
                .filter(file -> Files.exists(out.resolve(mask(file))))
                .count();
        if (existing > 0 && !overwrite) {
            throw new CodedException(
                    ErrorCode.PREDICTION_INPUT_INVALID,
                    existing + " of the masks already exist in " + out
                            + (skipExisting
                                    ? ", and are from another "
                                            + (dicom.isPresent() ? "scan or network" : "network or --scale") + ". Pass"
                                    : ". Add --skip-existing to keep them, pass")
                            + " a different folder to --out, or add --overwrite to replace them.");
        }
    }

    /** The earlier mask of a failed case would pass for a new one. Returns a sentence for the error, if there was one. */
    String setAsideEarlierMask(ScanFiles files) throws IOException {
        Path earlier = out.resolve(mask(files));
        if (!overwrite || !Files.isRegularFile(earlier)) {
            return "";
        }
        Path aside = earlier.resolveSibling(earlier.getFileName() + ".old");
        return " Its earlier mask is now " + Files.move(earlier, aside, StandardCopyOption.REPLACE_EXISTING) + ".";
    }
}
