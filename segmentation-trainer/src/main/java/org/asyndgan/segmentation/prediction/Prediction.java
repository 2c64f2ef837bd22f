package org.asyndgan.segmentation.prediction;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.FolderTree;
import org.asyndgan.imaging.dataset.ClassTable;
import org.asyndgan.imaging.dataset.DatasetJson;
import org.asyndgan.imaging.dataset.Fit;
import org.asyndgan.imaging.dataset.Modality;
import org.asyndgan.imaging.dataset.PngFile;
import org.asyndgan.imaging.dataset.Scan;
import org.asyndgan.imaging.dataset.ScanFiles;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.inspect.NameCheck;
import org.asyndgan.imaging.volume.VolumeFiles;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.StateDictionary;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.segmentation.algorithm.SampleAugmentation;
import org.asyndgan.segmentation.algorithm.Segmenter;

/**
 * Segments pictures and volumes with a trained network.
 *
 * @param images one image file, one DICOM series, or a folder of them; {@code CASE_0000} and so on are one case
 * @param weights network weights, as written by the segmentation trainer
 * @param out output folder for the masks
 * @param overwrite whether to replace existing masks
 * @param keepsScale whether pictures have the magnification of the training pictures, whatever their size
 */
public record Prediction(Path images, Path weights, Path out, boolean overwrite, boolean keepsScale) {

    /** A picture whose size differs from the training pictures' by more than this factor gets a warning. */
    private static final double MAX_SIZE_RATIO = 1.25;

    /**
     * Writes one mask per case, on the case's grid: {@code CASE.png} or {@code CASE.nii.gz}. Writes all masks or none.
     *
     * @param progress receives the number of completed masks, starting at 0, and the number of cases
     * @throws CodedException ADG-626 if the weights are invalid, ADG-210 or 627 if the images or folders are invalid or
     *     do not fit the network, ADG-628 if masks cannot be written
     */
    public WrittenMasks run(BiConsumer<Integer, Integer> progress) {
        NetworkFile file = readWeights();
        RunSettings trained = file.run().orElseThrow(() -> unusable("the run settings are missing", null));
        RunSettings run = keepsScale && !trained.dataset().hasVolumes()
                ? trained.with(Map.of("image.spacing", trained.image().sourcePixels(), "image.loadSize", 0))
                : trained;
        try (Network network = run.uNet().open(0)) {
            assign(file, network);
            List<Path> entries = entries();
            List<ScanFiles> cases = cases(entries, run);
            requireDistinctPaths(cases);
            requireNoOverwrite(cases);
            Segmenter segmenter = new Segmenter(run, network);
            Set<String> warnings = new LinkedHashSet<>();
            Path staging = createStagingFolder();
            try {
                int done = 0;
                progress.accept(done, cases.size());
                for (ScanFiles files : cases) {
                    Scan scan = Scan.read(files, run.image().plane());
                    check(scan, run, warnings);
                    write(scan, segmenter.predict(scan), run.classTable(), staging);
                    progress.accept(++done, cases.size());
                }
                publish(cases, staging);
            } finally {
                FolderTree.discard(staging);
            }
            List<String> skipped = entries.stream()
                    .filter(entry -> ScanFiles.baseName(entry).isEmpty() && !VolumeFiles.isCompanion(entry))
                    .map(entry -> entry.getFileName().toString())
                    .toList();
            return new WrittenMasks(run.classTable(), skipped, List.copyOf(warnings));
        } catch (IOException e) {
            throw notWritten(out, e);
        }
    }

    /**
     * The result of a prediction.
     *
     * @param classes maps mask values to classes
     * @param skipped names of the skipped files
     * @param warnings differences from the training data that may lower the accuracy
     */
    public record WrittenMasks(ClassTable classes, List<String> skipped, List<String> warnings) {}

    private NetworkFile readWeights() {
        try {
            return NetworkFile.read(weights);
        } catch (IOException e) {
            throw unusable(FileErrors.reason(e), e);
        }
    }

    private void assign(NetworkFile file, Network network) {
        try {
            StateDictionary.assign(network.parameters(), file.tensors());
        } catch (IllegalArgumentException e) {
            throw unusable(e.getMessage(), e);
        }
    }

    private CodedException unusable(String reason, Exception cause) {
        return new CodedException(
                ErrorCode.WEIGHTS_INVALID,
                "The weights " + weights + " cannot be used (" + reason
                        + "). Use a network.safetensors written by the segmentation trainer.",
                cause);
    }

    /** Groups the files into cases. The channel names are those of a {@code dataset.json} beside the folder, if any. */
    private List<ScanFiles> cases(List<Path> entries, RunSettings run) {
        List<Path> files = entries.stream()
                .filter(entry -> ScanFiles.baseName(entry).isPresent())
                .toList();
        if (files.isEmpty()) {
            throw new CodedException(
                    ErrorCode.PREDICTION_INPUT_INVALID,
                    images + " is not an image and contains none. The supported formats are " + ScanFiles.FORMATS
                            + ".");
        }
        Path folder = files.get(0).toAbsolutePath().normalize().getParent();
        boolean isInDataset =
                folder.getParent() != null && folder.getFileName().toString().startsWith("images");
        Map<Integer, String> names =
                isInDataset ? DatasetJson.in(folder.getParent()).channelNames() : Map.of();
        Set<String> bases = files.stream()
                .flatMap(file -> ScanFiles.baseName(file).stream())
                .collect(Collectors.toSet());
        boolean hasChannelFiles = names.size() > 1 || (run.channels() > 1 && !run.isRgb());
        // Numbers beyond the last possible channel count images.
        Predicate<String> isCase = name -> !bases.contains(name + "_000" + Modality.MAX_CHANNELS)
                && (hasChannelFiles || bases.contains(name + "_0000"));
        List<ScanFiles> cases =
                List.copyOf(ScanFiles.group(files, isCase, names).values());
        for (ScanFiles scan : cases) {
            if (!hasChannelFiles && scan.files().size() > 1) {
                throw new CodedException(
                        ErrorCode.CHANNEL_MISMATCH,
                        "The files " + scan.files().values()
                                + " are named as the channels of one case, but the network takes one file per"
                                + " case. Pass only the right one, or rename separate images, such as to " + scan.name()
                                + "-0001.");
            }
        }
        return cases;
    }

    private static void check(Scan scan, RunSettings run, Set<String> warnings) {
        RunSettings.ImageSettings image = run.image();
        boolean lacksChannel = Arrays.stream(scan.positionsOf(run.dataset())).anyMatch(position -> position < 0);
        var augmentation = SampleAugmentation.parse(run.segmentation().augmentation());
        if (lacksChannel && !augmentation.changes().containsKey(SampleAugmentation.Kind.DROP_CHANNEL)) {
            throw new CodedException(
                    ErrorCode.CHANNEL_MISMATCH,
                    "Case " + scan.files().first() + " has only the channels " + scan.channelNames()
                            + ", but the network needs " + Modality.names(image.modalities()) + ". Add the missing"
                            + " files (a constant channel counts as missing), or train with --segmentation-augmentation strong,drop-channel=1@0.3.");
        }
        if (lacksChannel) {
            warnings.add("Some cases have only the channels " + scan.channelNames() + "; the others are left blank.");
        }
        warnings.addAll(NameCheck.ofChannels(scan, run.dataset()).findings());
        scan.volume().ifPresent(volume -> volume.remarks().forEach(remark -> warnings.add(remark + ".")));
        boolean isWhole = image.fit() == Fit.RESIZE;
        int side = isWhole ? Math.max(scan.height(), scan.width()) : Math.min(scan.height(), scan.width());
        double ratio = (double) side / image.sourceSize();
        boolean isResized = image.spacing() == 0 && (isWhole || image.loadSize() > 0);
        if (isResized && image.sourceSize() > 0 && Math.max(ratio, 1 / ratio) > MAX_SIZE_RATIO) {
            warnings.add("Some images are not about " + image.sourceSize() + " pixels on the "
                    + (isWhole ? "longer" : "shorter") + " side, as the"
                    + " training images were, and have been resized to that. If they show a larger or smaller field at"
                    + " the same magnification, these masks are poor: repeat with --keep-scale.");
        }
        if (scan.volume().isPresent() && !run.dataset().hasVolumes()) {
            warnings.add("The network was trained on pictures, so the spacing and plane of volumes cannot be matched.");
        }
        if (run.dataset().hasVolumes() && scan.volume().orElseThrow().plane() != image.plane()) {
            warnings.add("Some volumes are stacks in another plane than the network's, " + image.plane()
                    + ", and were cut as acquired. Their masks are poor unless it was also trained on such slices.");
        }
        if (scan.isBlank()) {
            warnings.add("Image " + scan.files().first() + " shows nothing but noise, so its mask is empty.");
        }
    }

    private static String mask(ScanFiles files) {
        return files.name() + (files.isVolume() ? ".nii.gz" : ".png");
    }

    /** Creates a unique temporary folder, so that concurrent commands can share the output folder. */
    private Path createStagingFolder() throws IOException {
        Files.createDirectories(out);
        return Files.createTempDirectory(out.toAbsolutePath().normalize(), ".new");
    }

    private static void write(Scan scan, LabelMap mask, ClassTable classes, Path staging) {
        Path file = staging.resolve(mask(scan.files()));
        try {
            if (scan.volume().isPresent()) {
                scan.volume().get().writeLabels(file, classes.valuesOf(mask));
            } else {
                PngFile.write(file, mask, classes);
            }
        } catch (IOException | UncheckedIOException e) {
            throw notWritten(staging, e);
        }
    }

    /** Moves the masks into place only after all are computed, so that a failed prediction leaves no output. */
    private void publish(List<ScanFiles> files, Path staging) throws IOException {
        for (ScanFiles file : files) {
            Files.move(
                    staging.resolve(mask(file)),
                    out.resolve(mask(file)),
                    StandardCopyOption.ATOMIC_MOVE,
                    StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private static CodedException notWritten(Path path, Exception cause) {
        return new CodedException(
                ErrorCode.PREDICTION_NOT_WRITTEN,
                "The masks cannot be written: " + FileErrors.reason(cause) + " (" + path
                        + "). Free up disk space, or pass a writable folder to --out.",
                cause);
    }

    private void requireNoOverwrite(List<ScanFiles> files) {
        long existing = files.stream()
                .filter(file -> Files.exists(out.resolve(mask(file))))
                .count();
        if (existing > 0 && !overwrite) {
            throw new CodedException(
                    ErrorCode.PREDICTION_INPUT_INVALID,
                    existing + " of the masks already exist in " + out
                            + ". Pass a different folder to --out, or add --overwrite to replace them.");
        }
    }

    private List<Path> entries() {
        if (!Files.exists(images)) {
            throw new CodedException(
                    ErrorCode.PREDICTION_INPUT_INVALID,
                    images + " does not exist. Pass an image or a folder of images to --predict.");
        }
        if (!Files.isDirectory(images)
                || ScanFiles.baseName(images.toAbsolutePath().normalize()).isPresent()) {
            return List.of(images.toAbsolutePath().normalize());
        }
        try (Stream<Path> entries = Files.list(images)) {
            return entries.filter(entry -> !entry.getFileName().toString().startsWith("."))
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            throw unreadable(images, e);
        }
    }

    /** Checks that no mask would overwrite an image. */
    private void requireDistinctPaths(List<ScanFiles> cases) {
        Path folder = cases.get(0).first().toAbsolutePath().getParent();
        try {
            boolean isSameName = out.toAbsolutePath().normalize().equals(folder.normalize());
            if (isSameName || (Files.exists(out) && Files.isSameFile(out, folder))) {
                throw new CodedException(
                        ErrorCode.PREDICTION_INPUT_INVALID,
                        "The masks would overwrite the images in " + folder + ". Pass a different folder to --out.");
            }
        } catch (IOException e) {
            throw unreadable(folder, e);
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
