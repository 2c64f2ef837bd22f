package org.asyndgan.lab.experiment;

import java.nio.file.Path;
import java.util.Map;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.segmentation.evaluation.ResultFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code asyndgan gaussians}: runs the paper's first experiment, which learns a mixture of Gaussians. */
@Command(
        name = "gaussians",
        description = {
            "Trains one generator against three sites that hold one Gaussian each, and measures its distance to their"
                    + " mixture. The baselines are a GAN on the pooled data and one for each site.",
            "Requires neither data nor Kafka."
        },
        footer = "  ./asyndgan gaussians --seeds 5")
public final class GaussiansCommand implements Runnable {

    @Option(names = "--out", paramLabel = "DIR", description = "Output folder for the report (${DEFAULT-VALUE}).")
    private Path out = Path.of("runs", "gaussians");

    @Option(names = "--steps", paramLabel = "N", description = "Training steps per generator (${DEFAULT-VALUE}).")
    private long steps = 2000;

    @Option(names = "--seeds", paramLabel = "N", description = "Number of seeds per GAN (${DEFAULT-VALUE}).")
    private int seeds = 1;

    @Override
    public void run() {
        ResultFolder folder = new ResultFolder(out);
        folder.writeJson("gaussians.json", Map.of("steps", steps, "seeds", seeds));
        LogFile.at(out.resolve("gaussians.log"));
        Engine.useThreads(1);
        try (Screen screen = Screen.open()) {
            GaussianResults results = Gaussians.run(steps, seeds, screen);

            results.table().markdown().lines().forEach(screen::note);
            screen.stage("The figure is in " + folder.writeText("gaussians.html", results.html()));
        }
    }
}
