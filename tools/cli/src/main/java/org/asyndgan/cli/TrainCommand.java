package org.asyndgan.cli;

import java.nio.file.Path;
import java.util.OptionalDouble;
import java.util.concurrent.Callable;
import org.asyndgan.cli.plan.LocalSettings;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.InitialWeights;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code asyndgan train}: runs the whole pipeline on this machine with the user's images. */
@Command(
        name = "train",
        description = {
            "Runs the whole pipeline on your images, all on this machine.",
            "Each subfolder of DIR that contains images/ and labels/, or an nnU-Net v2 data set, is a site. Images are"
                    + " pictures (PNG, TIFF, JPEG) or volumes (NIfTI, NRRD, MetaImage, DICOM) with up to 8 channels. Label values are classes; 0 is the"
                    + " background. A fifth of the patients is held out for testing, unless the data defines a split."
        },
        footer = "  ./asyndgan train --data /data/nuclei --run first")
@MainOptions({"--data", "--run", "--hours", "--resume", "--label-map", "--accept", "--no-baselines", "--privacy-epsilon"
})
public final class TrainCommand implements Callable<Integer> {

    @Option(names = "--data", required = true, paramLabel = "DIR", description = "Folder with one subfolder per site.")
    private Path data;

    @Option(
            names = "--hours",
            paramLabel = "X",
            description =
                    "Time budget in hours; the patches, the draft and the steps of a new run are chosen to fit (default: at most 1).")
    private Double hours;

    @Option(
            names = "--initial-weights",
            paramLabel = "FILE",
            description = "Initial weights of the generator, from the export command (default: random).")
    private Path initialWeights;

    @Mixin
    private final LocalOptions options = new LocalOptions(/* isDemo= */ false);

    @Mixin
    private final RunFlags flags = LocalOptions.runFlags(RunSettings.DEFAULT)
            .showing("from the data", "image.size")
            .showing("chosen to fit --hours", "steps", "draft.size", "draft.width", "draft.steps", "draft.siteSteps");

    @Override
    public Integer call() {
        if (!flags.isGiven("name")) {
            throw new IllegalArgumentException("The run has no name; give one, such as --run first");
        }
        if (initialWeights != null) {
            InitialWeights.requireReadable("--initial-weights", initialWeights);
            options.properties.put(
                    LocalSettings.INITIAL_WEIGHTS,
                    initialWeights.toAbsolutePath().toString());
        }
        return options.execute(flags.given(), data, hours == null ? OptionalDouble.empty() : OptionalDouble.of(hours));
    }
}
