package org.asyndgan.lab.experiment;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.asyndgan.cli.option.LabelOptions;
import org.asyndgan.cli.plan.Preset;
import org.asyndgan.cli.plan.RunPlanner;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.secret.SimulatedSecret;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code asyndgan guards}: prints a {@link CopyCheckTrial} for each site and stage and a {@link DatasetSearchTrial}, or the {@link DenoiserTrial}s of one site. */
@Command(
        name = "guards",
        description = {
            "Measures how often the copy check pauses an honest default run, and how often it finds copies.",
            "Other sites' real images stand in for a perfect generator. No network is trained.",
            "Given a single site, it instead attacks denoisers that lack patient ids or have a rare class."
        },
        footer = "  ./asyndgan guards --data samples/nuclei")
public final class GuardsCommand implements Callable<Integer> {

    private static final String HEADER =
            """
| site | stage | strangers' images | taken for copies | single copies found, of 100 | closest stranger (threshold) | honest runs paused, of 100 | runs with 50 % copies paused, of 100 |
| --- | --- | --- | --- | --- | --- | --- | --- |""";

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--data",
            required = true,
            paramLabel = "DIR",
            description = "Folder with one subfolder per site, or one site.")
    private Path data;

    @Option(
            names = "--denoiser-steps",
            split = ",",
            paramLabel = "N",
            description = "Instead trains each site's denoiser for at most these steps, and prints its checks.")
    private List<Integer> denoiserSteps = List.of();

    @Option(
            names = "--strangers",
            paramLabel = "N",
            description = "Maximum number of images of each other site in each stage. Default: ${DEFAULT-VALUE}.")
    private int strangers = 500;

    @Mixin
    private final LabelOptions labels = new LabelOptions();

    @Override
    public Integer call() throws IOException {
        if (strangers < 1) {
            throw new ParameterException(spec.commandLine(), "--strangers must be at least 1, not " + strangers + ".");
        }
        LogFile.anywhere();
        DatasetFolder folder = DatasetFolder.open(data).with(labels.mapping());

        RunSettings run = new RunPlanner(Preset.DEFAULT, Map.of())
                .plan(DatasetSummary.of(folder).profile());
        List<SiteDataset> sites = folder.trainingSites().stream()
                .map(site -> SiteDataset.load(site, run.classTable(), run.dataset()))
                .toList();
        if (!denoiserSteps.isEmpty()) {
            Engine.useThreads(1);
            denoiserSteps.forEach(
                    steps -> sites.forEach(site -> checkDenoiser(run.with("draft.siteSteps", steps), site)));
        } else if (sites.size() == 1) {
            attackDenoisers(run, sites.get(0));
        } else {
            measureCopyCheck(run, sites);
        }
        return 0;
    }

    private void checkDenoiser(RunSettings run, SiteDataset images) {
        try (LocalSite site = LocalSite.of(run, images)) {
            spec.commandLine()
                    .getOut()
                    .println(images.site() + ": " + site.trainDenoiser().description());
        }
    }

    private void attackDenoisers(RunSettings run, SiteDataset site) throws IOException {
        Engine.useThreads(1);
        spec.commandLine().getOut().println(DenoiserTrial.HEADER);
        for (DenoiserTrial.Weakness weakness : DenoiserTrial.Weakness.values()) {
            spec.commandLine().getOut().println(new DenoiserTrial(run, site, weakness).row());
        }
    }

    private void measureCopyCheck(RunSettings run, List<SiteDataset> datasets) {
        List<SharedMasks> sites = datasets.stream()
                .map(images -> SharedMasks.of(run, images, SimulatedSecret.of(run.seed(), new SiteId(images.site()))))
                .toList();
        spec.commandLine().getOut().println(HEADER);
        for (SharedMasks site : sites.stream()
                .filter(one -> !PlantedCopies.sources(one).isEmpty())
                .toList()) {
            CopyCheck check = CopyCheck.of(CopyCheck.Mode.PAUSE, run, site).orElseThrow();
            List<SharedMasks> others =
                    sites.stream().filter(other -> !other.equals(site)).toList();
            print(site.site(), "draft", new CopyCheckTrial(run, site, check, others, strangers, /* isDraft= */ true));
            print(
                    site.site(),
                    "refiner",
                    new CopyCheckTrial(run, site, check, others, strangers, /* isDraft= */ false));
            print(site.site(), DatasetSearchTrial.of(run, site, others, strangers));
        }
        for (SharedMasks site : sites) {
            int empty = site.count() - PlantedCopies.sources(site).size();
            spec.commandLine()
                    .getOut()
                    .printf(
                            Locale.ROOT,
                            "%s: %d of %d images are nearly empty, and were not copied.%n",
                            site.site(),
                            empty,
                            site.count());
        }
    }

    private void print(SiteId site, DatasetSearchTrial trial) {
        spec.commandLine()
                .getOut()
                .printf(
                        Locale.ROOT,
                        "| %s | data set | %d | %d | %d | | | |%n",
                        site,
                        trial.strangers(),
                        trial.falseAlarms(),
                        trial.copiesFound());
    }

    private void print(SiteId site, String stage, CopyCheckTrial trial) {
        CopyCheck.Summary closest = trial.closestStranger();
        spec.commandLine()
                .getOut()
                .printf(
                        Locale.ROOT,
                        "| %s | %s | %d | %d | %d | %.2f (%.2f) | %d | %d |%n",
                        site,
                        stage,
                        trial.strangers(),
                        trial.falseAlarms(),
                        trial.singleCopiesFound(),
                        closest.closest(),
                        closest.threshold(),
                        trial.pausedRuns(0),
                        trial.pausedRuns(0.5));
    }
}
