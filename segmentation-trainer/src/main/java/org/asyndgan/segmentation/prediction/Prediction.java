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
 * @param kind of the images
 * @param images folder of images of any size
 * @param weights of the network, as a segmentation trainer writes them
 * @param out folder of the masks
 * @param overwrite whether masks that are there already may be replaced
 */
public record Prediction(ImageKind kind, Path images, Path weights, Path out, boolean overwrite) {

    /**
     * Writes a mask for every image of the folder, of the image's name and size; all of them or none.
     *
     * @param progress takes the number of masks that are done, from 0, and the number of images
     * @throws CodedException ADG-627 if images or places are not as they should be, ADG-628 if masks cannot be written
     */
    public WrittenMasks run(BiConsumer<Integer, Integer> progress) {
        try (Segmenter network = Segmenter.open(weights)) {
            List<Path> entries = entries();
            List<Path> files = entries.stream().filter(kind::matches).toList();
            requireSome(files);
            requireOwnPlaces(files);
            requireNothingLost(files);
            Path fresh = freshFolder();
            try {
                int done = 0;
                progress.accept(done, files.size());
                for (Path file : files) {
                    segment(file, network, fresh);
                    progress.accept(++done, files.size());
                }
                publish(files, fresh);
            } finally {
                discard(fresh);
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
     * @param classes the values in the masks
     * @param leftAside names of the skipped files
     */
    public record WrittenMasks(ClassTable classes, List<String> leftAside) {

        public WrittenMasks {
            leftAside = List.copyOf(leftAside);
        }
    }

    /** A unique temporary folder, so that two commands may share the output folder. */
    private Path freshFolder() {
        try {
            Files.createDirectories(out);
            return Files.createTempDirectory(out.toAbsolutePath().normalize(), ".new");
        } catch (IOException e) {
            throw notWritten(out, FileErrors.reason(e), e);
        }
    }

    private static void discard(Path fresh) {
        try {
            FolderTree.remove(fresh);
        } catch (IOException | UncheckedIOException e) {
            // A hidden folder is left. This must not hide the failure that led here.
        }
    }

    private void segment(Path file, Segmenter network, Path fresh) {
        try {
            kind.segment(file, network, fresh.resolve(kind.mask(file)));
        } catch (UncheckedIOException e) {
            throw notWritten(fresh, FileErrors.reason(e), e);
        }
    }

    /** Moves the masks into place after all are computed, so that an earlier failure leaves none. */
    private void publish(List<Path> files, Path fresh) {
        try {
            for (Path file : files) {
                Files.move(
                        fresh.resolve(kind.mask(file)),
                        out.resolve(kind.mask(file)),
                        StandardCopyOption.ATOMIC_MOVE,
                        StandardCopyOption.REPLACE_EXISTING);
            }
        } catch (IOException e) {
            throw notWritten(out, FileErrors.reason(e), e);
        }
    }

    private static CodedException notWritten(Path place, String why, Exception refused) {
        return new CodedException(
                ErrorCode.PREDICTION_NOT_WRITTEN,
                "The masks cannot be written: " + why + " (" + place
                        + "). Free space, or name a folder that you may write to with --out.",
                refused);
    }

    private void requireNothingLost(List<Path> files) {
        long there = files.stream()
                .filter(file -> Files.exists(out.resolve(kind.mask(file))))
                .count();
        if (there > 0 && !overwrite) {
            throw new CodedException(
                    ErrorCode.PREDICTION_INPUT_INVALID,
                    there + " of the masks are in " + out
                            + " already. Name another folder with --out, or add --overwrite to replace them.");
        }
    }

    private List<Path> entries() {
        if (!Files.isDirectory(images)) {
            throw new CodedException(
                    ErrorCode.PREDICTION_INPUT_INVALID,
                    "There is no folder " + images + ". Name a folder of " + kind.words() + " files with --predict.");
        }
        try (Stream<Path> entries = Files.list(images)) {
            return entries.filter(entry -> !entry.getFileName().toString().startsWith("."))
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            throw unreadable(images, e);
        }
    }

    private void requireSome(List<Path> files) {
        if (files.isEmpty()) {
            throw new CodedException(
                    ErrorCode.PREDICTION_INPUT_INVALID,
                    "Folder " + images + " holds no " + kind.words()
                            + " file. Name a folder of images with --predict.");
        }
    }

    /** No mask may take the place of another or of an image. */
    private void requireOwnPlaces(List<Path> files) {
        if (isSame(out, images)) {
            throw new CodedException(
                    ErrorCode.PREDICTION_INPUT_INVALID,
                    "The masks would be written over the images in " + images + ". Name another folder with --out.");
        }
        Map<String, Path> byMask = new HashMap<>();
        for (Path file : files) {
            Path twin = byMask.put(kind.mask(file), file);
            if (twin != null) {
                throw new CodedException(
                        ErrorCode.PREDICTION_INPUT_INVALID,
                        "Images " + twin + " and " + file.getFileName() + " would have the same mask, "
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

    private static CodedException unreadable(Path images, Exception why) {
        return new CodedException(
                ErrorCode.PREDICTION_INPUT_INVALID,
                "Folder " + images + " cannot be read (" + FileErrors.reason(why)
                        + "). Name a folder of images that you may read with --predict.",
                why);
    }
}
