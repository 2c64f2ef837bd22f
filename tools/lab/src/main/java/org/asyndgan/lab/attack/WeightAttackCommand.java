package org.asyndgan.lab.attack;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.asyndgan.cli.attack.Attack;
import org.asyndgan.cli.attack.Reconstruction;
import org.asyndgan.cli.option.MainOptions;
import org.asyndgan.cli.option.RunFlags;
import org.asyndgan.cli.plan.Preset;
import org.asyndgan.cli.plan.RunPlanner;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.unet.SegmentationData;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code asyndgan attack-weights}: measures what a site with {@code --send-weights} reveals to a hostile centre. */
@Command(
        name = "attack-weights",
        description = {
            "Fine-tunes the U-Net on three groups of one site's patients, from weights that a hostile centre has chosen, and attacks each group's update.",
            "Runs on one thread, without Kafka."
        },
        footer = "  ./asyndgan attack-weights --data samples/nuclei/tissue --image-size 32")
@MainOptions({"--data", "--patients", "--images"})
public final class WeightAttackCommand implements Runnable {

    @Option(names = "--data", required = true, paramLabel = "DIR", description = "Folder of one site.")
    private Path data;

    @Option(names = "--patients", paramLabel = "N", description = "Patients per group (${DEFAULT-VALUE}).")
    private int patients = 10;

    @Option(names = "--images", paramLabel = "N", description = "Images per group to reconstruct (${DEFAULT-VALUE}).")
    private int images = 2;

    @Mixin
    private final RunFlags flags =
            RunFlags.ofPlan(Preset.DEFAULT, "name", "quorum", "deadline", "maxStaleness", "segmentation.rounds");

    @Override
    public void run() {
        LogFile.anywhere();
        Engine.useThreads(1);
        SiteFolder site = SiteFolder.open(data);
        RunPlanner planner = flags.planner();
        var summary = DatasetSummary.of(
                new DatasetFolder(data, List.of(site)),
                planner.requested().image().plane());
        RunSettings run = planner.plan(summary.profile()).with(Map.of("image.body", false, "image.views", 1));
        try (Screen screen = Screen.open();
                var attacks = new WeightAttacks(run, groups(run, site))) {
            screen.result(Reconstruction.table(attacks.reconstruction(images))
                    .markdown()
                    .lines()
                    .toList());
            screen.result(Attack.table(attacks.membership()).markdown().lines().toList());
        }
    }

    private List<WeightAttacks.Group> groups(RunSettings run, SiteFolder site) {
        SiteDataset dataset = SiteDataset.load(site, run.classTable(), run.dataset());
        List<TrainingSample> samples = SegmentationData.windows(run, dataset);
        List<List<Integer>> all = List.copyOf(dataset.imagesByPatient());
        if (patients < 2 || patients > all.size() / WeightAttacks.GROUPS || images < 1) {
            throw new IllegalArgumentException("Site " + site.name() + " has " + all.size()
                    + " training patients; choose --patients from 2 to a third of them, and --images of at least 1");
        }
        List<WeightAttacks.Group> groups = new ArrayList<>();
        for (int first = 0; first < WeightAttacks.GROUPS; first++) {
            groups.add(new WeightAttacks.Group(IntStream.iterate(first, i -> i + WeightAttacks.GROUPS)
                    .limit(patients)
                    .mapToObj(i -> all.get(i).stream().map(samples::get).toList())
                    .toList()));
        }
        return groups;
    }
}
