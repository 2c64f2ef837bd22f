package org.asyndgan.segmentation.prediction;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.asyndgan.base.ChannelLimit;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.imaging.dataset.DatasetJson;
import org.asyndgan.imaging.dataset.Modality;
import org.asyndgan.imaging.dataset.PngFile;
import org.asyndgan.imaging.dataset.Scan;
import org.asyndgan.imaging.dataset.ScanFiles;
import org.asyndgan.imaging.dataset.Watermark;
import org.asyndgan.imaging.file.ImageDecoder;
import org.asyndgan.imaging.file.ImageHeader;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.inspect.LabelLegend;
import org.asyndgan.imaging.inspect.NameCheck;
import org.asyndgan.imaging.volume.DicomScan;
import org.asyndgan.imaging.volume.FileFormats;
import org.asyndgan.imaging.volume.Listing;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.imaging.volume.Radiograph;
import org.asyndgan.imaging.volume.VolumeFiles;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.StateDictionary;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.unet.BrightnessRange;
import org.asyndgan.unet.SampleAugmentation;
import org.asyndgan.unet.Segmenter;

/**
 * Segments pictures and volumes with a trained network.
 *
 * @param images one image file, one DICOM series, or a folder tree of them; {@code CASE_0000} and so on are one case
 * @param weights network weights, as written by the segmentation trainer
 * @param out output folder for the masks, to which no other prediction may be writing
 * @param overwrite whether to replace existing masks
 * @param skipExisting whether to keep existing masks unless they are from another network or scale, even with {@code overwrite}
 * @param scale how pictures of another size than the training pictures are scaled
 */
public record Prediction(
        Path images, Path weights, Path out, boolean overwrite, boolean skipExisting, PictureScale scale) {

    /** A volume whose pixel spacing differs from the network's by more than this factor has another unit. */
    private static final double MAX_SPACING_RATIO = 100;

    private static final int MAX_LISTED_FAILURES = 20;

    private static final int ID_DIGITS = 16;

    /**
     * Writes one mask per case, on the case's grid: {@code CASE.png} or {@code CASE.nii.gz}, in the same subfolder.
     * A case that cannot be read
     * or does not fit the network is listed in the result, and does not stop the others.
     *
     * @param loaded receives the network once it is read
     * @param progress receives the number of completed cases, with a fraction of the current one, and the number of cases
     * @throws CodedException before any work, ADG-626 if the weights are invalid, and ADG-627 if the folders
     *     are invalid or the scale is unknown; ADG-628 if a mask cannot be written
     */
    public WrittenMasks run(Consumer<NetworkFile> loaded, BiConsumer<Double, Integer> progress) {
        NetworkFile file = readWeights();
        loaded.accept(file);
        RunSettings trained = file.run().orElseThrow(() -> unusable("the run settings are missing", null));
        RunSettings run = scale.applyTo(trained);
        var legend = new MaskLegend(
                run.classTable(),
                file.find(LabelLegend.METADATA, LabelLegend.class).orElseGet(() -> LabelLegend.of(run.classTable())));
        if (!legend.legend().fits(run.classTable())) {
            throw unusable("their legend does not fit their classes", null);
        }
        try (Network network = new RunNetworks(run).uNet().open(0)) {
            assign(file, network);
            List<String> failures = new ArrayList<>();
            List<String> skipped = new ArrayList<>();
            List<Path> inputs = imageFiles(skipped, failures);
            List<Case> all = inputs.stream()
                    .collect(Collectors.groupingBy(Path::getParent, TreeMap::new, Collectors.toList()))
                    .values()
                    .stream()
                    .flatMap(files -> casesOrFailure(files, run, failures).stream())
                    .flatMap(files -> Case.in(files).stream())
                    .toList();
            String id = file.contentChecksum().substring(0, ID_DIGITS) + scale;
            List<Case> cases = all.stream()
                    .filter(one -> !skipExisting || !isKept(out.resolve(mask(one.files())), id))
                    .toList();
            List<ScanFiles> scans = cases.stream().map(Case::files).toList();
            requireDistinctPaths(scans, inputs);
            requireNoOverwrite(scans);
            legend.requireSameIn(out);
            scans.stream().filter(files -> !files.isVolume()).forEach(files -> requireKnownScale(files.first(), run));
            Segmenter segmenter = new Segmenter(run, network);
            Set<String> warnings = new LinkedHashSet<>();
            cases.stream()
                    .flatMap(one -> one.part().stream())
                    .forEach(part -> warnings.add(
                            part.entry() + " holds several scans. Each has its own mask, named after its first file."));
            if (overwrite && !failures.isEmpty()) {
                warnings.add("Some files could not be assigned to a case. If they have earlier masks in " + out
                        + ", those remain.");
            }
            var differences = new ScanWarnings(run, file.find(BrightnessRange.METADATA, BrightnessRange.class));
            Map<String, List<String>> casesByWarning = new LinkedHashMap<>();
            int masks = 0;
            try (var staging = new StagingFolder(out)) {

                for (int i = 0; i < cases.size(); i++) {
                    int before = i;
                    Optional<String> failure = segment(cases.get(i), run, scan -> {
                        check(scan, run, warnings);
                        LabelMap mask = segmenter.predict(scan, part -> progress.accept(before + part, cases.size()));
                        differences
                                .of(scan, mask)
                                .forEach(warning -> casesByWarning
                                        .computeIfAbsent(warning, first -> new ArrayList<>())
                                        .add(mask(scan.files()).toString()));
                        write(scan, mask, legend, id, staging);
                    });
                    if (failure.isPresent()) {
                        failures.add(failure.get() + setAsideEarlierMask(scans.get(i)));
                    }
                    masks += failure.isEmpty() ? 1 : 0;
                    progress.accept(i + 1.0, cases.size());
                }
            }
            casesByWarning.forEach((warning, names) -> warnings.add(
                    warning + " This concerns " + names.size() + " of the masks: " + String.join(", ", names)));
            return new WrittenMasks(masks, all.size() - cases.size(), legend, skipped, List.copyOf(warnings), failures);
        } catch (IOException e) {
            throw notWritten(out, e);
        }
    }

    /** The earlier mask of a failed case would pass for a new one. Returns a sentence for the error, if there was one. */
    private String setAsideEarlierMask(ScanFiles files) throws IOException {
        Path earlier = out.resolve(mask(files));
        if (!overwrite || !Files.isRegularFile(earlier)) {
            return "";
        }
        Path aside = earlier.resolveSibling(earlier.getFileName() + ".old");
        return " Its earlier mask is now " + Files.move(earlier, aside, StandardCopyOption.REPLACE_EXISTING) + ".";
    }

    /** Reads a case and passes it on; returns the error message if the case itself is at fault. */
    private static Optional<String> segment(Case one, RunSettings run, Consumer<Scan> segmentation) {
        try {
            segmentation.accept(one.read(run.image().plane()));
            return Optional.empty();
        } catch (CodedException e) {
            if (e.code() == ErrorCode.PREDICTION_NOT_WRITTEN) {
                throw e;
            }
            return Optional.of(e.getMessage());
        } catch (OutOfMemoryError e) {
            return Optional.of(
                    "Image " + one.files().first() + " does not fit into the Java heap. Cut it into tiles, or"
                            + " raise the limit, for example with JDK_JAVA_OPTIONS=-Xmx8g.");
        }
    }

    /** The files of a case, and its scan among them if they are a DICOM folder with several. */
    private record Case(ScanFiles files, Optional<DicomScan> part) {

        static List<Case> in(ScanFiles files) {
            List<DicomScan> scans = scansIn(files);
            if (scans.size() < 2) {
                return List.of(new Case(files, Optional.empty()));
            }
            return scans.stream().map(scan -> of(files, scan)).toList();
        }

        private static Case of(ScanFiles folder, DicomScan scan) {
            Path first = scan.files().get(0);
            if (Radiograph.isOne(first)) {
                String name = ScanFiles.baseName(first).orElse(scan.name());
                return new Case(
                        new ScanFiles(name, new TreeMap<>(Map.of(0, first)), folder.channelNames()), Optional.empty());
            }
            return new Case(
                    new ScanFiles(folder.name() + "-" + scan.name(), folder.files(), folder.channelNames()),
                    Optional.of(scan));
        }

        private static List<DicomScan> scansIn(ScanFiles files) {
            try {
                return files.files().size() == 1 && Files.isDirectory(files.first())
                        ? DicomScan.in(files.first())
                        : List.of();
            } catch (CodedException e) {
                // It is reported when its case is read.
                return List.of();
            }
        }

        Scan read(Plane plane) {
            return part.map(scan -> Scan.read(files, scan, plane)).orElseGet(() -> Scan.read(files, plane));
        }
    }

    /**
     * The result of a prediction.
     *
     * @param masks the number of masks that were written
     * @param kept the number of cases that had a mask already, from this network or from no known one
     * @param skipped names of the files that are not images
     * @param warnings differences from the training data that may lower the accuracy
     * @param failures one error message for each case that has no mask, and for each file that could not be assigned to a case
     */
    public record WrittenMasks(
            int masks,
            int kept,
            MaskLegend legend,
            List<String> skipped,
            List<String> warnings,
            List<String> failures) {

        /** Fails with ADG-627, and the reason for each, if any case has no mask. */
        public void requireComplete() {
            if (!failures.isEmpty()) {
                List<String> reasons = failures.stream().distinct().toList();
                int unlisted = reasons.size() - MAX_LISTED_FAILURES;
                throw new CodedException(
                        ErrorCode.PREDICTION_INPUT_INVALID,
                        reasons.stream().limit(MAX_LISTED_FAILURES).collect(Collectors.joining("\n", "", "\n"))
                                + (unlisted > 0 ? "There are " + unlisted + " more such errors.\n" : "")
                                + "No mask was written for " + failures.size() + " of " + (masks + failures.size())
                                + " images. Fix them, and repeat with --skip-existing.");
            }
        }
    }

    /** Reads the network, or fails with ADG-626. */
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
                        + "). Pass the folder of a finished run or evaluation, or the network.safetensors in a trainer's state folder.",
                cause);
    }

    /** Returns the pictures and volumes, and adds every other entry to one of the lists. */
    private List<Path> imageFiles(List<String> skipped, List<String> failures) {
        List<Path> files = new ArrayList<>();
        for (Path entry : entries(failures)) {
            try {
                if (VolumeFiles.isAnnotation(entry)) {
                    skipped.add(relative(entry).toString());
                } else if (ScanFiles.baseName(entry).isPresent()) {
                    files.add(entry);
                } else if (!Files.exists(entry)) {
                    failures.add("File " + entry + " is a broken link. Restore its target.");
                } else if (holdsDicomNames(entry)) {
                    failures.add(entry + " is named like DICOM, but is empty or damaged. Export it again.");
                } else if (!VolumeFiles.isCompanion(entry)) {
                    skipped.add(relative(entry).toString());
                }
            } catch (CodedException e) {
                failures.add(e.getMessage());
            }
        }
        if (files.isEmpty()) {
            throw new CodedException(
                    ErrorCode.PREDICTION_INPUT_INVALID,
                    failures.isEmpty()
                            ? images + " is not an image and contains none. The supported formats are "
                                    + FileFormats.names() + "."
                            : String.join("\n", failures));
        }
        return files;
    }

    private static boolean holdsDicomNames(Path entry) {
        return (Files.isDirectory(entry) ? Listing.all(entry) : List.of(entry))
                .stream().anyMatch(file -> Listing.name(file).matches("(?i)[^.].*\\.(dcm|ima)"));
    }

    /** Checks a picture's size by its header, so that a wrong scale stops the command before any work. */
    private void requireKnownScale(Path picture, RunSettings run) {
        ImageHeader header;
        try {
            header = ImageDecoder.header(picture);
        } catch (CodedException e) {
            // It is reported when its case is read.
            return;
        }
        scale.requireKnown("Image " + picture, header.height(), header.width(), run);
    }

    /** Ambiguous file names fail their own folder, but not the rest of a tree. */
    private List<ScanFiles> casesOrFailure(List<Path> folder, RunSettings run, List<String> failures) {
        try {
            return cases(folder, run);
        } catch (CodedException e) {
            folder.forEach(
                    file -> failures.add("The images in " + file.getParent() + " were skipped. " + e.getMessage()));
            return List.of();
        }
    }

    /** Groups the files into cases. The channel names are those of a {@code dataset.json} beside an enclosing folder {@code images}, if any. */
    private List<ScanFiles> cases(List<Path> files, RunSettings run) {
        Map<Integer, String> names = Stream.iterate(
                        files.get(0).getParent(), folder -> folder.getParent() != null, Path::getParent)
                .filter(folder -> Listing.name(folder).startsWith("images"))
                .findFirst()
                .map(folder -> DatasetJson.in(folder.getParent()).channelNames())
                .orElse(Map.of());
        Set<String> bases = files.stream()
                .flatMap(file -> ScanFiles.baseName(file).stream())
                .collect(Collectors.toSet());
        boolean hasChannelFiles = names.size() > 1 || (run.channels() > 1 && !run.isRgb());
        // Numbers beyond the last possible channel count images.
        Predicate<String> isCase = name -> !bases.contains(name + "_000" + ChannelLimit.MAX)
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

    private void check(Scan scan, RunSettings run, Set<String> warnings) {
        RunSettings.ImageSettings image = run.image();
        boolean lacksChannel = Arrays.stream(scan.positionsOf(run.dataset())).anyMatch(position -> position < 0);
        var augmentation = SampleAugmentation.parse(run.segmentation().augmentation());
        if (lacksChannel && !augmentation.changes().containsKey(SampleAugmentation.Kind.DROP_CHANNEL)) {
            throw new CodedException(
                    ErrorCode.CHANNEL_MISMATCH,
                    "Case " + scan.files().first() + " has only the channels " + scan.channelNames()
                            + ", but the network needs " + Modality.names(image.modalities()) + ". Add the missing"
                            + " files (a constant channel counts as missing), or train with strong,drop-channel=1@0.3 as segmentation.augmentation in the run file.");
        }
        if (lacksChannel) {
            warnings.add("Some cases have only the channels " + scan.channelNames() + "; the others are left blank.");
        }
        if (run.channels() > 1 && !run.isRgb() && scan.files().channelNames().isEmpty()) {
            warnings.add("No dataset.json names the channels, so they are read in the order "
                    + Modality.names(image.modalities()) + ".");
        }
        warnings.addAll(NameCheck.ofChannels(scan, run.dataset()).findings());
        scan.volume().ifPresent(volume -> volume.remarks().forEach(remark -> warnings.add(remark + ".")));
        scale.requireKnown("Image " + scan.files().first(), scan.height(), scan.width(), run);
        double ratio = scan.spacing()[1] / image.spacing();
        if (run.dataset().hasVolumes() && Math.max(ratio, 1 / ratio) > MAX_SPACING_RATIO) {
            throw new CodedException(
                    ErrorCode.PREDICTION_INPUT_INVALID,
                    "Image " + scan.files().first() + " has pixels of " + (float) scan.spacing()[1]
                            + " mm, but the network's are " + image.spacing()
                            + " mm. Correct the spacing in its header.");
        }
    }

    private Path relative(Path file) {
        return images.toAbsolutePath().normalize().relativize(file);
    }

    /** The path of a case's mask below {@link #out}. */
    private Path mask(ScanFiles files) {
        return relative(files.first()).resolveSibling(files.name() + (files.isVolume() ? ".nii.gz" : ".png"));
    }

    private void write(Scan scan, LabelMap mask, MaskLegend legend, String network, StagingFolder staging) {
        List<Integer> values = legend.legend().values();
        String mark = Watermark.ofPrediction(network, scan, p -> values.get(mask.at(p)));
        try {
            staging.write(out.resolve(MaskLegend.FILE_NAME), file -> Files.write(file, legend.json()));
            staging.write(out.resolve(mask(scan.files())), file -> {
                if (scan.volume().isPresent()) {
                    scan.volume().get().writeLabels(file, p -> values.get(mask.at(p)), mark);
                } else {
                    PngFile.write(file, mask, values, mark);
                }
            });
        } catch (IOException | UncheckedIOException e) {
            throw notWritten(out, e);
        }
    }

    private static CodedException notWritten(Path path, Exception cause) {
        return new CodedException(
                ErrorCode.PREDICTION_NOT_WRITTEN,
                "The masks cannot be written: " + FileErrors.reason(cause) + " (" + path
                        + "). Free up disk space, or pass a writable folder to --out.",
                cause);
    }

    /** A mask that names no network may be a user's correction, and so is kept like one from this network. */
    private static boolean isKept(Path mask, String network) {
        return Files.exists(mask) && Watermark.networkOf(mask).orElse(network).equals(network);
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
                                    ? ", and are from another network or --scale. Pass"
                                    : ". Add --skip-existing to keep them, pass")
                            + " a different folder to --out, or add --overwrite to replace them.");
        }
    }

    private List<Path> entries(List<String> failures) {
        if (!Files.exists(images)) {
            throw new CodedException(
                    ErrorCode.PREDICTION_INPUT_INVALID,
                    images + " does not exist. Pass an image or a folder of images to --predict.");
        }
        Path root = images.toAbsolutePath().normalize();
        try {
            if (!Files.isDirectory(root)) {
                return List.of(root);
            }
            if (isOut(root)) {
                throw overwriting(root);
            }
            return entriesOf(root, new HashSet<>(), failures);
        } catch (IOException e) {
            throw unreadable(images, e);
        }
    }

    /** Lists the files and DICOM series of a tree, without the output folder and the labels of a site's folder. */
    private List<Path> entriesOf(Path folder, Set<Path> ancestors, List<String> failures) throws IOException {
        boolean isLabels = Listing.name(folder).startsWith("labels")
                && Files.isDirectory(folder.resolveSibling(Listing.name(folder).replaceFirst("labels", "images")));
        if (isOut(folder) || (isLabels && !ancestors.isEmpty()) || !ancestors.add(folder.toRealPath())) {
            return List.of();
        }
        boolean isSeries = ScanFiles.baseName(folder).isPresent() && !Radiograph.isOne(folder);
        List<Path> entries = new ArrayList<>(isSeries ? List.of(folder) : List.of());
        for (Path entry : Listing.all(folder)) {
            if (Listing.isHidden(entry)) {
                continue;
            }
            if (Files.isDirectory(entry)) {
                try {
                    entries.addAll(entriesOf(entry, ancestors, failures));
                } catch (CodedException e) {
                    failures.add(e.getMessage());
                }
            } else if (!isSeries
                    || (!holdsDicomNames(entry)
                            && !Radiograph.isOne(entry)
                            && ScanFiles.baseName(entry).isPresent())) {
                entries.add(entry);
            }
        }
        ancestors.remove(folder.toRealPath());
        return List.copyOf(entries);
    }

    private boolean isOut(Path folder) throws IOException {
        return out.toAbsolutePath().normalize().equals(folder) || (Files.exists(out) && Files.isSameFile(out, folder));
    }

    /** Checks that no mask would be written among the images. */
    private void requireDistinctPaths(List<ScanFiles> cases, List<Path> inputs) throws IOException {
        Set<Path> folders = new HashSet<>();
        for (Path input : inputs) {
            folders.add(input.getParent().toRealPath());
        }
        for (ScanFiles files : cases) {
            Path folder = out.toAbsolutePath().normalize().resolve(mask(files)).getParent();
            if (Files.exists(folder) && folders.contains(folder.toRealPath())) {
                throw overwriting(folder);
            }
        }
    }

    private static CodedException overwriting(Path folder) {
        return new CodedException(
                ErrorCode.PREDICTION_INPUT_INVALID,
                "The masks would overwrite the images in " + folder + ". Pass a different folder to --out.");
    }

    private static CodedException unreadable(Path images, Exception cause) {
        return new CodedException(
                ErrorCode.PREDICTION_INPUT_INVALID,
                "Folder " + images + " cannot be read (" + FileErrors.reason(cause)
                        + "). Pass a readable folder of images to --predict.",
                cause);
    }
}
