package org.asyndgan.segmentation.prediction;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.FolderTree;
import org.asyndgan.imaging.dataset.ClassTable;

/**
 * Segments a folder of images with a trained network.
 *
 * @param kind file format of the images
 * @param images folder of images of any size
 * @param weights network weights, as written by the segmentation trainer
 * @param out output folder for the masks
 * @param overwrite whether to replace existing masks
 */
public record Prediction(ImageKind kind, Path images, Path weights, Path out, boolean overwrite) {

    /**
     * Writes one mask per image, with the image's name and size. Either all masks are written or none.
     *
     * @param progress receives the number of completed masks, starting at 0, and the number of images
     * @throws CodedException ADG-627 if the images or folders are invalid, ADG-628 if masks cannot be written
     */
    public WrittenMasks run(BiConsumer<Integer, Integer> progress) {
        try (Segmenter network = Segmenter.open(weights)) {
            List<Path> entries = entries();
            List<Path> files = entries.stream().filter(kind::matches).toList();
            requireImages(files);
            requireDistinctPaths(files);
            requireNoOverwrite(files);
            Path staging = createStagingFolder();
            try {
                int done = 0;
                progress.accept(done, files.size());
                for (Path file : files) {
                    segment(file, network, staging);
                    progress.accept(++done, files.size());
                }
                publish(files, staging);
            } finally {
                discard(staging);
            }
            return new WrittenMasks(
                    network.classes(),
                    entries.stream()
                            .filter(entry -> !kind.matches(entry))
                            .map(entry -> entry.getFileName().toString())
                            .toList());
        }
    }

    /**
     * The result of a prediction.
     *
     * @param classes maps mask values to classes
     * @param skipped names of the skipped files
     */
    public record WrittenMasks(ClassTable classes, List<String> skipped) {

        public WrittenMasks {
            skipped = List.copyOf(skipped);
        }
    }

    /** Creates a unique temporary folder, so that concurrent commands can share the output folder. */
    private Path createStagingFolder() {
        try {
            Files.createDirectories(out);
            return Files.createTempDirectory(out.toAbsolutePath().normalize(), ".new");
        } catch (IOException e) {
            throw notWritten(out, FileErrors.reason(e), e);
        }
    }

    private static void discard(Path staging) {
        try {
            FolderTree.remove(staging);
        } catch (IOException | UncheckedIOException e) {
            // Leave the hidden folder behind rather than mask the original failure.
        }
    }

    private void segment(Path file, Segmenter network, Path staging) {
        try {
            kind.segment(file, network, staging.resolve(kind.mask(file)));
        } catch (UncheckedIOException e) {
            throw notWritten(staging, FileErrors.reason(e), e);
        }
    }

    /** Moves the masks into place only after all are computed, so that a failed prediction leaves no output. */
    private void publish(List<Path> files, Path staging) {
        try {
            for (Path file : files) {
                Files.move(
                        staging.resolve(kind.mask(file)),
                        out.resolve(kind.mask(file)),
                        StandardCopyOption.ATOMIC_MOVE,
                        StandardCopyOption.REPLACE_EXISTING);
            }
        } catch (IOException e) {
            throw notWritten(out, FileErrors.reason(e), e);
        }
    }

    private static CodedException notWritten(Path path, String reason, Exception cause) {
        return new CodedException(
                ErrorCode.PREDICTION_NOT_WRITTEN,
                "The masks cannot be written: " + reason + " (" + path
                        + "). Free up disk space, or pass a writable folder to --out.",
                cause);
    }

    private void requireNoOverwrite(List<Path> files) {
        long existing = files.stream()
                .filter(file -> Files.exists(out.resolve(kind.mask(file))))
                .count();
        if (existing > 0 && !overwrite) {
            throw new CodedException(
                    ErrorCode.PREDICTION_INPUT_INVALID,
                    existing + " of the masks already exist in " + out
                            + ". Pass a different folder to --out, or add --overwrite to replace them.");
        }
    }

    private List<Path> entries() {
        if (!Files.isDirectory(images)) {
            throw new CodedException(
                    ErrorCode.PREDICTION_INPUT_INVALID,
                    "Folder " + images + " does not exist. Pass a folder of " + kind.description()
                            + " files to --predict.");
        }
        try (Stream<Path> entries = Files.list(images)) {
            return entries.filter(entry -> !entry.getFileName().toString().startsWith("."))
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            throw unreadable(images, e);
        }
    }

    private void requireImages(List<Path> files) {
        if (files.isEmpty()) {
            throw new CodedException(
                    ErrorCode.PREDICTION_INPUT_INVALID,
                    "Folder " + images + " contains no " + kind.description()
                            + " files. Pass a folder of images to --predict.");
        }
    }

    /** Checks that no mask would overwrite an image or another mask. */
    private void requireDistinctPaths(List<Path> files) {
        if (isSame(out, images)) {
            throw new CodedException(
                    ErrorCode.PREDICTION_INPUT_INVALID,
                    "The masks would overwrite the images in " + images + ". Pass a different folder to --out.");
        }
        Map<String, Path> byMask = new HashMap<>();
        for (Path file : files) {
            Path other = byMask.put(kind.mask(file), file);
            if (other != null) {
                throw new CodedException(
                        ErrorCode.PREDICTION_INPUT_INVALID,
                        "Images " + other + " and " + file.getFileName() + " would have the same mask, "
                                + kind.mask(file) + ". Rename one of them.");
            }
        }
    }

    private static boolean isSame(Path out, Path images) {
        try {
            boolean isSameName = out.toAbsolutePath()
                    .normalize()
                    .equals(images.toAbsolutePath().normalize());
            return isSameName || (Files.exists(out) && Files.isSameFile(out, images));
        } catch (IOException e) {
            throw unreadable(images, e);
        }
    }

    private static CodedException unreadable(Path images, Exception cause) {
        return new CodedException(
                ErrorCode.PREDICTION_INPUT_INVALID,
                "Folder " + images + " cannot be read (" + FileErrors.reason(cause)
                        + "). Pass a readable folder of images to --predict.",
                cause);
    }
}
