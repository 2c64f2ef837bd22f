package org.asyndgan.lab.attack;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.cli.run.WorkerCommands;
import org.asyndgan.discriminator.algorithm.round.RoundData;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.lab.attack.HostileRounds.Attack;
import org.asyndgan.lab.attack.HostileRounds.Outcome;
import org.asyndgan.lab.attack.HostileRounds.Site;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runs.plan.LocalData;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.segmentation.algorithm.RoundResult;
import org.asyndgan.segmentation.evaluation.TextTable;
import org.asyndgan.segmentation.worker.SegmentationTrainer;
import org.asyndgan.unet.ModelFiles;
import org.asyndgan.unet.SegmentationTraining;
import org.asyndgan.unet.TestSet;
import org.asyndgan.unet.TrainingSet;

/**
 * Measures what one hostile site does to the verdict and the final model. It takes part beside the next two sites
 * of a finished run.
 *
 * @param synthetic the weights of the run's synthetic U-Net, [P]
 * @param result has the sites' true scores of that U-Net
 */
record HostileTrial(RunSettings run, LocalData data, FloatTensor synthetic, RoundResult result) {

    private static final int SITES = 3;
    private static final List<String> HEADER =
            List.of("attack", "verdict", "Dice at all sites", "Dice at the honest ones", "updates left out");

    static HostileTrial of(FinishedRun finished) throws IOException {
        RunFolder folder = finished.folder();
        RunSettings run = folder.run();
        Path trainer = folder.stateOf(WorkerCommands.SEGMENTER);
        RoundResult result = RoundResult.read(trainer.resolve(SegmentationTrainer.ROUNDS_FILE));
        FloatTensor synthetic =
                SegmentationTraining.weightsIn(NetworkFile.read(trainer.resolve(ModelFiles.NETWORK)), run);
        return new HostileTrial(run, finished.data(), synthetic, result);
    }

    /** Returns a row for each attack by this site. */
    TextTable table(SiteFolder hostile, Screen screen) {
        List<SiteFolder> folders = new ArrayList<>(data.sites());
        Collections.rotate(folders, -folders.indexOf(hostile));
        List<Site> sites = folders.stream()
                .limit(SITES)
                .map(site -> new Site(
                        new SiteId(site.name()),
                        RoundData.of(run, site, data.load(site, run)),
                        Optional.ofNullable(result.syntheticScores().get(site.name()))))
                .toList();
        screen.stage("The rounds of " + sites.stream().map(Site::id).toList() + ", of which the first is hostile");
        List<List<String>> rows = new ArrayList<>();
        for (Attack attack : Attack.values()) {
            try (var rounds = new HostileRounds(run, sites, attack)) {
                Outcome outcome = rounds.conduct(synthetic, screen::note);
                List<String> row = row(sites, attack, outcome);
                screen.note(String.join(", ", row));
                rows.add(row);
            }
        }
        return new TextTable(HEADER, rows);
    }

    private List<String> row(List<Site> sites, Attack attack, Outcome outcome) {
        return List.of(
                attack.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                outcome.result().validation().verdict().name().toLowerCase(Locale.ROOT),
                dice(outcome.model().weights(), sites),
                dice(outcome.model().weights(), sites.subList(1, sites.size())),
                Integer.toString(outcome.result().leftOutUpdates()));
    }

    private String dice(FloatTensor weights, List<Site> sites) {
        if (sites.isEmpty()) {
            return "-";
        }
        var test =
                new TestSet(run, sites.stream().map(site -> site.data().cases()).toList());
        try (var uNet =
                SegmentationTraining.finished(run, weights, sites.get(0).data().training())) {
            return TextTable.decimal(uNet.score(TrainingSet.FINAL, test).dice(), 3);
        }
    }
}
