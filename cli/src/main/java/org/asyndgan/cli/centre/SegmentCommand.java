package org.asyndgan.cli.centre;

import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.asyndgan.cli.option.MainOptions;
import org.asyndgan.cli.option.WorkerFlags;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.output.dicom.PredictedLabel;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runs.dataset.SyntheticFolder;
import org.asyndgan.runs.dataset.Versions;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.segmentation.algorithm.DatasetValidation;
import org.asyndgan.segmentation.algorithm.SampleFile;
import org.asyndgan.segmentation.prediction.DicomMasks;
import org.asyndgan.segmentation.prediction.MaskLegend;
import org.asyndgan.segmentation.prediction.PictureScale;
import org.asyndgan.segmentation.prediction.Prediction;
import org.asyndgan.segmentation.prediction.ScanCleanup;
import org.asyndgan.segmentation.worker.SegmentationTrainer;
import org.asyndgan.segmentation.worker.SegmenterProperties;
import org.asyndgan.unet.ModelFiles;
import org.asyndgan.unet.TrainingSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code asyndgan segment}: runs the segmentation trainer against existing brokers. */
@Command(
        name = "segment",
        description = {
            "Trains a U-Net on a run's synthetic data set, and writes both to its state folder. The sites then validate and fine-tune it.",
            "With --predict it segments new images with a trained network instead."
        },
        footer = {
            "  ./asyndgan segment --kit kits/segmenter --run nuclei",
            "  ./asyndgan segment --predict new-images --weights runs/demo --out masks"
        })
@MainOptions({"--kit", "--run", "--predict", "--weights", "--out", "--dicom"})
public final class SegmentCommand implements Callable<Integer> {

    private static final Logger LOG = LoggerFactory.getLogger(SegmentCommand.class);

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--predict",
            paramLabel = "PATH",
            description =
                    "A picture, a volume, a DICOM series or a folder of them to segment; requires --weights and --out.")
    private Path predict;

    @Option(
            names = "--weights",
            paramLabel = "PATH",
            description = "For --predict: the folder of a run, an evaluation or a site's model, or a safetensors file.")
    private Path weights;

    @Option(names = "--out", paramLabel = "DIR", description = "For --predict: folder for the masks.")
    private Path out;

    @Option(names = "--overwrite", description = "For --predict: replaces existing masks.")
    private boolean overwrite;

    @Option(
            names = "--skip-existing",
            description = "For --predict: skips the cases that have a mask, unless another network has made it.")
    private boolean skipExisting;

    @Option(
            names = "--dicom",
            paramLabel = "KIND",
            description =
                    "For --predict: writes the mask of each DICOM series as RTSTRUCT or SEG, for a planning system or a PACS.")
    private PredictedLabel.Kind dicom;

    @Option(names = "--scale", paramLabel = "HOW", description = PictureScale.HELP)
    private PictureScale scale = PictureScale.UNKNOWN;

    /** Used by {@code train}, which writes the data set itself. */
    @Option(names = "--no-dataset", hidden = true)
    private boolean skipsDataset;

    @Mixin
    private final WorkerFlags flags = WorkerFlags.of(SegmenterProperties.class);

    @Override
    public Integer call() {
        if (predict != null) {
            if (weights == null || out == null) {
                throw new ParameterException(
                        spec.commandLine(),
                        "--predict requires --weights (a trained network) and --out (a folder for the masks).");
            }
            LogFile.anywhere();
            return predict();
        }
        if (weights != null
                || out != null
                || overwrite
                || skipExisting
                || dicom != null
                || scale != PictureScale.UNKNOWN) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--weights, --out, --overwrite, --skip-existing, --dicom and --scale require --predict. Add --predict DIR, or remove them to train.");
        }
        return SegmentationTrainer.run(
                flags.start(), skipsDataset ? Optional.empty() : Optional.of(SegmentCommand::writeDataset));
    }

    /** Writes the data set beside the trainer's networks, or updates the verdict in its data card. */
    public static void writeDataset(Path state, RunSettings run, SampleFile samples, DatasetValidation validation) {
        SyntheticFolder dataset = SyntheticFolder.of(state);
        if (dataset.exists()) {
            dataset.addResults(samples, run, List.of(), validation, Optional.empty());
        } else {
            dataset.write(samples, run, List.of(), validation, "", Optional.empty());
        }
        LOG.info("The data set is in {}, and the U-Nets are beside it.", dataset.path());
    }

    private int predict() {
        Path network = RunFolder.findModel(weights);
        try (Screen screen = Screen.open()) {
            Optional<DicomMasks> objects = Optional.ofNullable(dicom)
                    .map(kind ->
                            new DicomMasks(kind, Versions.all().get("asyndgan"), Clock.system(ZoneId.systemDefault())));
            var prediction = new Prediction(predict, network, out, overwrite, skipExisting, scale, objects);
            var outcome = prediction.run(
                    file -> announce(network, file, screen),
                    (done, all) -> screen.progress(
                            "percent", (long) (100 * done / all), 100, done.intValue() + " of " + all + " images"));
            if (outcome.masks() > 0 && dicom != null) {
                screen.stage("The " + dicom + " files are in " + out
                        + ". They are automatic and unapproved, and name their patients as the scans do.");
            } else if (outcome.masks() > 0) {
                screen.stage("The masks are in " + out + ", with the values "
                        + outcome.legend().text() + " (" + MaskLegend.FILE_NAME + ")");
                outcome.legend().legend().notes().forEach(screen::note);
            }
            if (outcome.kept() > 0) {
                screen.stage("Skipped, because they have a mask already: " + outcome.kept());
            }
            outcome.warnings().forEach(warning -> screen.stage("Warning: " + warning));
            if (!outcome.skipped().isEmpty()) {
                screen.stage("Skipped, because they are not images: "
                        + outcome.skipped().size() + " ("
                        + Listing.some(outcome.skipped()) + ")");
            }
            outcome.requireComplete();
        }
        return 0;
    }

    private void announce(Path network, NetworkFile file, Screen screen) {
        screen.stage(ModelFiles.describe(network, file));
        if (ModelFiles.kindOf(file).equals(Optional.of(TrainingSet.Kind.ASYNDGAN))) {
            screen.note(ModelFiles.NOT_FINE_TUNED);
        }
        ScanCleanup.describe(file).ifPresent(screen::note);
        screen.stage("Segmenting " + predict + " on " + Engine.describe());
    }
}
