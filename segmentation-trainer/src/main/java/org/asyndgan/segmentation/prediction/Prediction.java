package org.asyndgan.segmentation.prediction;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.imaging.file.ImageDecoder;
import org.asyndgan.imaging.file.ImageHeader;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.inspect.LabelLegend;
import org.asyndgan.imaging.inspect.NameCheck;
import org.asyndgan.imaging.layout.ScanTree;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.imaging.scan.Scan;
import org.asyndgan.imaging.scan.ScanFiles;
import org.asyndgan.imaging.volume.FileFormats;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.StateDictionary;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.unet.BrightnessRange;
import org.asyndgan.unet.SampleAugmentation;
import org.asyndgan.unet.Segmenter;
import org.asyndgan.unet.region.RegionMask;
import org.asyndgan.unet.region.TrainedRegion;

/**
 * Segments pictures and volumes with a trained network.
 *
 * @param images one image file, one DICOM series, or a folder tree of them; {@code CASE_0000} and so on are one case
 * @param weights network weights, as written by the segmentation trainer
 * @param out output folder for the masks, to which no other prediction may be writing
 * @param overwrite whether to replace existing masks
 * @param skipExisting whether to keep existing masks unless they are from another network or scale, even with {@code overwrite}
 * @param scale how pictures of another size than the training pictures are scaled
 * @param dicom empty for masks in NIfTI or PNG
 */
public record Prediction(
        Path images,
        Path weights,
        Path out,
        boolean overwrite,
        boolean skipExisting,
        PictureScale scale,
        Optional<DicomMasks> dicom) {

    /** A volume whose pixel spacing differs from the network's by more than this factor has another unit. */
    private static final double MAX_SPACING_RATIO = 100;

    private static final int MAX_LISTED_FAILURES = 20;

    private static final int ID_DIGITS = 16;

    /**
     * Writes one mask per case, on the case's grid: {@code CASE.png}, {@code CASE.nii.gz} or a DICOM object, in the same subfolder.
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
            ScanTree inputs = findCases(run);
            List<String> failures = new ArrayList<>(inputs.failures());
            String id = file.contentChecksum().substring(0, ID_DIGITS) + scale;
            var output = new MaskOutput(out, inputs, legend, id, overwrite, skipExisting, dicom);
            List<ScanTree.Case> cases =
                    inputs.cases().stream().filter(one -> !output.keeps(one)).toList();
            List<ScanFiles> scans = cases.stream().map(ScanTree.Case::files).toList();
            output.requireRoomFor(scans);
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
            var cleanup = new ScanCleanup(run, TrainedRegion.in(file));
            var differences = new ScanWarnings(
                    run,
                    file.find(BrightnessRange.METADATA, BrightnessRange.class),
                    cleanup.region(),
                    dicom.isPresent());
            Map<String, List<String>> casesByWarning = new LinkedHashMap<>();
            int masks = 0;
            try (var staging = new StagingFolder(out)) {
                for (int i = 0; i < cases.size(); i++) {
                    int before = i;
                    Optional<String> failure = segment(cases.get(i), run, scan -> {
                        check(scan, run, warnings);
                        Consumer<LabelMap> writer = output.writerOf(cases.get(before), scan, staging);
                        RegionMask cleaned = cleanup.of(
                                scan, segmenter.predict(scan, part -> progress.accept(before + part, cases.size())));
                        LabelMap mask = cleaned.mask();
                        differences
                                .of(scan, cleaned)
                                .forEach(warning -> casesByWarning
                                        .computeIfAbsent(warning, first -> new ArrayList<>())
                                        .add(output.mask(scan.files()).toString()));
                        writer.accept(mask);
                    });
                    if (failure.isPresent()) {
                        failures.add(failure.get() + output.setAsideEarlierMask(scans.get(i)));
                    }
                    masks += failure.isEmpty() ? 1 : 0;
                    progress.accept(i + 1.0, cases.size());
                }
            }
            casesByWarning.forEach((warning, names) -> warnings.add(
                    warning + " This concerns " + names.size() + " of the masks: " + String.join(", ", names)));
            return new WrittenMasks(
                    masks,
                    inputs.cases().size() - cases.size(),
                    legend,
                    inputs.skipped(),
                    List.copyOf(warnings),
                    failures);
        } catch (IOException e) {
            throw MaskOutput.notWritten(out, e);
        }
    }

    /** Fails with ADG-627 if there is no image at all. */
    private ScanTree findCases(RunSettings run) {
        if (!Files.exists(images)) {
            throw invalidInput(images + " does not exist. Pass an image or a folder of images to --predict.");
        }
        ScanTree found;
        try {
            Path root = images.toAbsolutePath().normalize();
            if (Files.isDirectory(root) && ScanTree.isSameFolder(root, out)) {
                throw MaskOutput.overwriting(root);
            }
            found = ScanTree.of(images, out, run.channels() > 1 && !run.isRgb());
        } catch (IOException e) {
            throw invalidInput("Folder " + images + " cannot be read (" + FileErrors.reason(e)
                    + "). Pass a readable folder of images to --predict.");
        }
        if (found.images().isEmpty()) {
            throw invalidInput(
                    found.failures().isEmpty()
                            ? images + " is not an image and contains none. The supported formats are "
                                    + FileFormats.names() + "."
                            : String.join("\n", found.failures()));
        }
        return found;
    }

    private static CodedException invalidInput(String message) {
        return new CodedException(ErrorCode.PREDICTION_INPUT_INVALID, message);
    }

    /** Reads a case and passes it on; returns the error message if the case itself is at fault. */
    private static Optional<String> segment(ScanTree.Case one, RunSettings run, Consumer<Scan> segmentation) {
        try {
            segmentation.accept(one.read(run.image().reading()));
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
}
