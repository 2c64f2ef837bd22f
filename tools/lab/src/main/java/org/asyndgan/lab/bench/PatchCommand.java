package org.asyndgan.lab.bench;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.asyndgan.cli.plan.Preset;
import org.asyndgan.cli.plan.RunPlanner;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.lab.experiment.InProcessTraining;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.protocol.RunSettings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows whether the cost of a refiner's step follows the patch or the picture. */
@Command(
        name = "patch",
        mixinStandardHelpOptions = true,
        description =
                "Times the default refiner's step at 128 and at 512 pixels in turn, with its site and the copy check.",
        footer = "  ./asyndgan bench patch samples/nuclei/tissue")
final class PatchCommand implements Runnable {

    /** A round uses one whole block of drafts. The first rounds warm up. */
    private static final int STEPS_PER_ROUND = 24;

    private static final int WARM_UP_ROUNDS = 3;
    private static final int ROUNDS = 6;

    @Parameters(paramLabel = "DIR", description = "A site's folder of pictures.")
    private Path data;

    @Override
    public void run() {
        Engine.useThreads(1);
        try (InProcessTraining small = open(128);
                InProcessTraining large = open(512)) {
            double ofSmall = 0;
            double ofLarge = 0;
            for (int round = 1; round <= WARM_UP_ROUNDS + ROUNDS; round++) {
                double weight = round > WARM_UP_ROUNDS ? 1.0 / (ROUNDS * STEPS_PER_ROUND) : 0;
                ofSmall += weight * millisToFinish(small, round);
                ofLarge += weight * millisToFinish(large, round);
            }
            System.out.printf(
                    Locale.ROOT,
                    "Processor time per step: %.0f ms at 128 pixels, %.0f ms at 512, ratio %.2f%n",
                    ofSmall,
                    ofLarge,
                    ofLarge / ofSmall);
        }
    }

    private InProcessTraining open(int size) {
        DatasetFolder folder = DatasetFolder.open(data);
        // A site may insist on augmenting the small images, so both sizes get it.
        Map<String, Object> overrides = Map.of("image.size", size, "discriminator.augmented", true);
        RunSettings run = new RunPlanner(Preset.DEFAULT, overrides)
                .plan(DatasetSummary.of(folder).profile())
                .with(Map.of(
                        "draft.steps", 1, "draft.siteSteps", 1, "draft.unchecked", true, "generator.realMasks", true));
        LocalSite site = LocalSite.of(run, SiteDataset.load(folder.sites().get(0), run.classTable(), run.dataset()));
        CopyCheck check = CopyCheck.of(CopyCheck.Mode.PAUSE, run, site.masks()).orElseThrow();
        var training = new InProcessTraining(
                run,
                CentralGenerator.network(run),
                List.of(site),
                Map.of(site.masks().site(), check));
        if (!site.denoiser().isLoaded()) {
            training.close();
            throw new IllegalArgumentException(
                    data + " can have no denoiser, and so no refiner; choose a site with more patients");
        }
        return training;
    }

    private static long millisToFinish(InProcessTraining training, int round) {
        Duration before = processorTime();
        training.runTo((long) round * STEPS_PER_ROUND);
        return processorTime().minus(before).toMillis();
    }

    private static Duration processorTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }
}
