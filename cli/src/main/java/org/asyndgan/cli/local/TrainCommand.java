package org.asyndgan.cli.local;

import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.asyndgan.cli.option.MainOptions;
import org.asyndgan.cli.option.RunFlags;
import org.asyndgan.runs.plan.Preset;
import org.asyndgan.runs.plan.Scoring;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code asyndgan train}: runs the whole pipeline on this machine with the user's images. */
@Command(
        name = "train",
        description = {
            "Runs the whole pipeline on your images, all on this machine.",
            "Each subfolder of DIR that contains images/ and labels/, or an nnU-Net v2 data set, is a site. Images are"
                    + " pictures or volumes, such as PNG, NIfTI or DICOM, with up to 8 channels. Label values are classes; 0 is the"
                    + " background. A fifth of the patients is held out for testing, unless the data defines a split."
        },
        footer = "  ./asyndgan train --data /data/nuclei --run first")
@MainOptions({"--data", "--run", "--preset", "--resume", "--label-map", "--accept", "--compare-sites"})
public final class TrainCommand implements Callable<Integer> {

    @Option(names = "--data", required = true, paramLabel = "DIR", description = "Folder with one subfolder per site.")
    private Path data;

    @Option(
            names = "--compare-sites",
            description = "Also scores each site's own images, alone and after pre-training on the synthetic ones.")
    private boolean comparesSites;

    @Mixin
    private final LocalOptions options = new LocalOptions(/* isDemo= */ false);

    @Mixin
    private final RunFlags flags = RunFlags.ofPlan(Preset.DEFAULT);

    @Override
    public Integer call() {
        if (!flags.isGiven("name")) {
            throw new IllegalArgumentException("The run has no name; give one, such as --run first");
        }
        if (comparesSites && options.noBaselines) {
            throw new IllegalArgumentException(
                    "--compare-sites adds baselines, and --no-baselines removes them all; choose one");
        }
        return options.execute(
                flags.preset(),
                flags.overrides(),
                data,
                comparesSites ? Scoring.EACH_SITE_PRETRAINED : Scoring.ALL_REAL);
    }
}
