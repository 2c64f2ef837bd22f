package org.asyndgan.lab.experiment;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.cli.plan.LocalData;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.discriminator.algorithm.round.RoundData;
import org.asyndgan.lab.experiment.HostileRounds.Attack;
import org.asyndgan.lab.experiment.HostileRounds.Outcome;
import org.asyndgan.lab.experiment.HostileRounds.Site;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.segmentation.algorithm.RoundResult;
import org.asyndgan.segmentation.evaluation.TextTable;
import org.asyndgan.unet.SegmentationTraining;
import org.asyndgan.unet.TestSet;
import org.asyndgan.unet.TrainingSet;

/**
 * Measures what one hostile site does to the verdict and the final model. Each site of a finished run is hostile in
 * turn, beside the next two.
 *
 * @param synthetic the weights of the run's synthetic U-Net, [P]
 * @param result has the sites' true scores of that U-Net
 */
record HostileTrial(RunSettings run, LocalData data, FloatTensor synthetic, RoundResult result) {

    private static final int SITES = 3;
    private static final List<String> HEADER = List.of(
            "first site",
            "its attack",
            "verdict",
            "Dice at all sites",
            "Dice at the others",
            "its updates refused or clipped",
            "the others'");

    TextTable table(Screen screen) {
        List<Site> all = data.sites().stream()
                .map(site -> new Site(
                        new SiteId(site.name()),
                        RoundData.of(run, site, data.load(site, run)),
                        Optional.ofNullable(result.syntheticScores().get(site.name()))))
                .toList();
        List<List<String>> rows = new ArrayList<>();
        for (int first = 0; first < all.size(); first++) {
            List<Site> sites = IntStream.range(first, first + Math.min(SITES, all.size()))
                    .mapToObj(i -> all.get(i % all.size()))
                    .toList();
            screen.stage("The rounds with a hostile " + sites.get(0).id());
            for (Attack attack : Attack.values()) {
                try (var rounds = new HostileRounds(run, sites, attack)) {
                    rows.add(row(sites, attack, rounds.conduct(synthetic)));
                }
            }
        }
        return new TextTable(HEADER, rows);
    }

    private List<String> row(List<Site> sites, Attack attack, Outcome outcome) {
        SiteId first = sites.get(0).id();
        long aboutFirst = outcome.warnings().stream()
                .filter(warning -> warning.contains("site " + first + " "))
                .count();
        return List.of(
                first.slug(),
                attack.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                outcome.verdict().name().toLowerCase(Locale.ROOT),
                dice(outcome.model().weights(), sites),
                dice(outcome.model().weights(), sites.subList(1, sites.size())),
                Long.toString(aboutFirst),
                Long.toString(outcome.warnings().size() - aboutFirst));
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
