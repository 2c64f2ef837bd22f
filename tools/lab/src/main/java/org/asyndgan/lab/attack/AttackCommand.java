package org.asyndgan.lab.attack;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.asyndgan.base.LazyList;
import org.asyndgan.cli.option.LabelOptions;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.secret.SimulatedSecret;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runs.plan.LocalData;
import org.asyndgan.runs.plan.Preset;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.runs.plan.RunPlanner;
import org.asyndgan.runs.report.AttackTables;
import org.asyndgan.segmentation.evaluation.TextTable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code asyndgan attack}: attacks parts of a run, which is either finished or only planned from its data. */
@Command(
        name = "attack",
        description = {
            "Attacks parts of a run, on one thread and without Kafka. A failed attack does not prove privacy.",
            "  masks      infers who took part from new masks, in five splits of the patients",
            "  copies     counts the copy check's false alarms and missed copies",
            "  guard      attacks denoisers without the guard, and of video frames without patient ids",
            "  weights    attacks the U-Net's weights that a site sends",
            "  medians    counts the intensity check's false alarms and missed shifts",
            "These need a finished run:",
            "  denoiser   infers membership and reconstructs images from a site's denoiser",
            "  gradients  reconstructs images from a site's discriminator",
            "  rounds     repeats the rounds with a site hostile, beside the next two"
        },
        footer = {
            "  ./asyndgan attack --data samples/nuclei --on masks,copies",
            "  ./asyndgan attack --run demo --on rounds --site tissue"
        })
public final class AttackCommand implements Callable<Integer> {

    @Option(names = "--on", required = true, paramLabel = "PART", split = ",", description = "The parts to attack.")
    private List<Part> parts;

    @Option(names = "--run", paramLabel = "NAME", description = "Name of a finished run.")
    private String name;

    @Option(names = "--runs", paramLabel = "DIR", description = "Folder that contains the runs (${DEFAULT-VALUE}).")
    private Path runs = Path.of("runs");

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Instead plans a default run for these sites, or this site.")
    private Path data;

    @Option(names = "--image-size", paramLabel = "N", description = "Image size of that run (from the data).")
    private Integer imageSize;

    @Mixin
    private final LabelOptions labels = new LabelOptions();

    @Option(names = "--site", paramLabel = "NAME", description = "Only this site. Default: each in turn.")
    private String siteName;

    @Option(
            names = "--images",
            paramLabel = "N",
            description = "Images to reconstruct from gradients (${DEFAULT-VALUE}).")
    private int images = 2;

    @Option(
            names = "--strangers",
            paramLabel = "N",
            description = "Images of each other site for the copy check (${DEFAULT-VALUE}).")
    private int strangers = 50;

    @Override
    public Integer call() throws IOException {
        require((name == null) != (data == null), "Pass either --run or --data");
        require(
                name == null || (imageSize == null && labels.rules.isEmpty()),
                "A finished run has its own --image-size and --label-map; leave them out");
        require(images > 0 && strangers > 0, "--images and --strangers must be at least 1");
        LogFile.anywhere();
        Engine.useThreads(1);
        try (Screen screen = Screen.open()) {
            Subject subject = name == null ? planned() : finished(screen);
            parts.forEach(subject::requireHas);
            List<SiteFolder> sites = siteName == null ? subject.sites : List.of(subject.site(siteName));
            int tables = 0;
            for (Part part : parts) {
                // New masks mix the shapes of all sites.
                for (List<SiteFolder> group : part == Part.MASKS ? List.of(sites) : LazyList.partition(sites, 1)) {
                    screen.stage("Attacking the " + part + " of "
                            + group.stream().map(SiteFolder::name).toList());
                    for (TextTable table : attack(part, subject, group, screen)) {
                        screen.result(table.markdown().lines().toList());
                        tables++;
                    }
                }
            }
            return tables > 0 ? 0 : 1;
        }
    }

    private Subject planned() {
        DatasetFolder folder = DatasetFolder.open(data).with(labels.mapping());
        var planner = new RunPlanner(Preset.DEFAULT, imageSize == null ? Map.of() : Map.of("image.size", imageSize));
        return new Subject(planner.plan(DatasetSummary.of(folder).profile()), folder.trainingSites(), Optional.empty());
    }

    private Subject finished(Screen screen) {
        RunFolder folder = RunFolder.existing(runs, name);
        LocalData local = LocalData.of(folder);
        return new Subject(folder.run(), local.sites(), Optional.of(new FinishedRun(folder, local, screen)));
    }

    private List<TextTable> attack(Part part, Subject subject, List<SiteFolder> group, Screen screen)
            throws IOException {
        SiteFolder site = group.get(0);
        return switch (part) {
            case MASKS ->
                List.of(LinkageTrial.table(
                        subject.run, group.stream().map(subject::images).toList(), screen));
            case COPIES -> List.of(plantCopies(subject, site, screen));
            case GUARD -> List.of(DenoiserTrial.table(subject.run, subject.images(site), screen));
            case WEIGHTS ->
                List.of(AttackTables.ofMembership(
                        WeightAttacks.of(subject.run, site).membership()));
            case MEDIANS -> List.of(IntensityTrial.table(subject.run, site));
            case DENOISER -> subject.finished.orElseThrow().attackDenoiser(site);
            case GRADIENTS -> subject.finished.orElseThrow().attackGradients(site, images);
            case ROUNDS ->
                List.of(HostileTrial.of(subject.finished.orElseThrow()).table(site, screen));
        };
    }

    private TextTable plantCopies(Subject subject, SiteFolder site, Screen screen) {
        PlantedCopies planted = PlantedCopies.of(subject.masks(site));
        int count = planted.site().count();
        screen.note(
                (count - planted.sources().size()) + " of " + count + " images are nearly empty, and are not copied.");
        List<SharedMasks> others = subject.sites.stream()
                .filter(other -> !other.equals(site))
                .map(subject::masks)
                .toList();
        return CopyCheckTrial.table(subject.run, planted, others, strangers);
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }

    private enum Part {
        MASKS("a run with new masks"),
        COPIES("a run with a draft and at least two sites"),
        GUARD("a run with a draft"),
        WEIGHTS("a run with rounds"),
        MEDIANS("any run"),
        DENOISER("a finished --run"),
        GRADIENTS("a finished --run"),
        ROUNDS("a finished --run with rounds");

        private final String requirement;

        Part(String requirement) {
            this.requirement = requirement;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The attacked run and its sites. */
    private static final class Subject {

        final RunSettings run;
        final List<SiteFolder> sites;
        final Optional<FinishedRun> finished;
        private final Map<String, SharedMasks> masks = new HashMap<>();

        Subject(RunSettings run, List<SiteFolder> sites, Optional<FinishedRun> finished) {
            this.run = run;
            this.sites = sites;
            this.finished = finished;
        }

        void requireHas(Part part) {
            boolean hasPart = switch (part) {
                case MASKS -> !run.generator().realMasks();
                case COPIES -> run.draftSteps() > 0 && sites.size() > 1;
                case GUARD -> run.draftSteps() > 0;
                case WEIGHTS -> run.hasRounds();
                case MEDIANS -> true;
                case DENOISER, GRADIENTS -> finished.isPresent();
                case ROUNDS -> finished.isPresent() && run.hasRounds();
            };
            require(hasPart, "--on " + part + " needs " + part.requirement);
        }

        SiteFolder site(String name) {
            List<String> names = sites.stream().map(SiteFolder::name).toList();
            require(names.contains(name), "--site " + name + " is unknown; choose from " + names);
            return sites.get(names.indexOf(name));
        }

        SiteDataset images(SiteFolder site) {
            return Preparation.of(site, run.classTable(), run.dataset()).onHeap();
        }

        SharedMasks masks(SiteFolder site) {
            return masks.computeIfAbsent(
                    site.name(),
                    name -> SharedMasks.of(run, images(site), SimulatedSecret.of(run.seed(), new SiteId(name))));
        }
    }
}
