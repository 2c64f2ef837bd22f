package org.asyndgan.cli.centre;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.asyndgan.cli.option.MainOptions;
import org.asyndgan.cli.option.WorkerFlags;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.kafka.link.RunCatalog;
import org.asyndgan.kafka.link.TrainerRoundLink;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runs.dataset.PublishedSamples;
import org.asyndgan.runs.dataset.SyntheticFolder;
import org.asyndgan.segmentation.algorithm.DatasetValidation;
import org.asyndgan.segmentation.algorithm.RoundCoordinator;
import org.asyndgan.segmentation.algorithm.SampleFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code asyndgan dataset}: writes a federation's synthetic data set to files. */
@Command(
        name = "dataset",
        description = {
            "Writes a run's synthetic images and masks as an nnU-Net v2 data set, with a data card.",
            "demo and train do this automatically, in runs/RUN/synthetic. For a federation, pass the segmentation"
                    + " trainer's kit."
        },
        footer = "  ./asyndgan dataset --kit kits/segmenter --run nuclei --out synthetic")
@MainOptions({"--kit", "--run", "--out"})
public final class DatasetCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Option(names = "--run", paramLabel = "NAME", description = "Name of the run (default: latest).")
    private Optional<String> name = Optional.empty();

    @Mixin
    private final WorkerFlags flags = WorkerFlags.ofLink();

    @Option(names = "--out", paramLabel = "DIR", required = true, description = "New folder for the data set.")
    private Path out;

    @Override
    public void run() {
        LogFile.anywhere();
        Path target = out.toAbsolutePath().normalize();
        SyntheticFolder folder = new SyntheticFolder(target);
        LinkSettings link = flags.link();
        RunSettings run;
        try (RunCatalog runs = new RunCatalog(link)) {
            run = runs.require(name).settings();
        }
        try (SampleFile samples =
                PublishedSamples.read(link, run, Objects.requireNonNullElse(target.getParent(), target))) {
            DatasetValidation validation = validation(link, run, samples);
            print(validation.text());
            if (folder.exists()) {
                folder.requireWrittenFrom(samples, run);
                print(target + " already contains the data set of run " + run.name()
                        + "; nothing was changed. For a data card with today's verdict, choose a new --out.");
            } else {

                folder.write(samples, run, List.of(), validation, "", Optional.empty());

                print(samples.expected() + " synthetic images of run " + run.name() + " and their masks are in "
                        + target + ".");
                if (!validation.isPoor()) {
                    print("To train nnU-Net on them:");
                    print(folder.nnUNet(folder.run()));
                }
            }
        }
    }

    private static DatasetValidation validation(LinkSettings link, RunSettings run, SampleFile samples) {
        if (!run.hasRounds()) {
            return DatasetValidation.NONE;
        }
        try (var rounds = new TrainerRoundLink(link, run)) {
            return RoundCoordinator.validationIn(
                    rounds, samples.first().origin().revision());
        }
    }

    private void print(String line) {
        spec.commandLine().getOut().println(line);
    }
}
