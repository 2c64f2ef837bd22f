package org.asyndgan.lab.attack;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.round.RoundData;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.lab.attack.HostileRounds.Attack;
import org.asyndgan.lab.attack.HostileRounds.Outcome;
import org.asyndgan.lab.attack.HostileRounds.Site;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runs.plan.Preset;
import org.asyndgan.runs.plan.RunPlanner;
import org.asyndgan.unet.SegmentationTraining;
import org.junit.jupiter.api.Test;

/** The trainer's coordinator with real fine-tuning on the four unlike sites of the samples. */
class HonestRoundsTest {

    @Test
    void keepsEveryUpdateAlthoughTheStartKnowsOnlyOneSitesStyle() {
        DatasetFolder nuclei = DatasetFolder.open(Path.of("../../samples/nuclei"));
        RunSettings run = new RunPlanner(Preset.DEFAULT, Map.of("image.size", 32))
                .plan(DatasetSummary.of(nuclei).profile())
                .with(Map.of("segmentation.steps", 200, "segmentation.width", 4, "segmentation.depth", 2));
        List<Site> sites = nuclei.sites().stream()
                .map(site -> new Site(
                        new SiteId(site.name()),
                        RoundData.of(
                                run,
                                site,
                                Preparation.of(site, run.classTable(), run.dataset())
                                        .onHeap()),
                        Optional.empty()))
                .toList();
        List<String> warnings = new ArrayList<>();

        try (var rounds = new HostileRounds(run, sites, Attack.NONE)) {
            Outcome outcome = rounds.conduct(trainedAt(sites.get(1), run), warnings::add);

            assertThat(warnings).noneMatch(warning -> warning.contains("left out"));
            // Four sites in five rounds.
            assertThat(outcome.model().updates()).isEqualTo(20);
        }
    }

    private static FloatTensor trainedAt(Site site, RunSettings run) {
        try (var uNet = new SegmentationTraining(run, List.of())) {
            uNet.learnFrom(site.data().training());
            while (!uNet.isFinished()) {
                uNet.step();
            }
            return uNet.weights();
        }
    }
}
