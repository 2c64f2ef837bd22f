package org.asyndgan.lab.experiment;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.asyndgan.base.CodedException;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.segmentation.algorithm.TrainingSet;
import org.asyndgan.segmentation.algorithm.UNetScore;
import org.asyndgan.segmentation.evaluation.Comparison;
import org.asyndgan.segmentation.evaluation.ExperimentObserver;
import org.asyndgan.segmentation.evaluation.ExperimentSettings;
import org.asyndgan.segmentation.evaluation.Html;
import org.asyndgan.segmentation.evaluation.ResultFolder;
import org.asyndgan.segmentation.evaluation.ResultPage;
import org.asyndgan.segmentation.evaluation.TextTable;
import org.asyndgan.segmentation.evaluation.Utility;

/** Runs a {@link Comparison} of some training sets, and writes its report and tables. */
public final class Experiment {

    private final ExperimentSettings settings;
    private final ResultFolder folder;

    /** Fails with ADG-620 if a patient has both training and test cases. */
    public Experiment(ExperimentSettings settings, ResultFolder folder) {
        settings.data().sites().forEach(Comparison::requireDisjointPatients);
        this.settings = settings;
        this.folder = folder;
    }

    /**
     * Returns the score of each set, and trains only the networks whose results are not in the folder yet.
     *
     * @throws CodedException ADG-610 before training if memory is short, ADG-624 if {@link ResultFolder} I/O fails
     */
    public List<UNetScore> run(List<TrainingSet> sets, ExperimentObserver observer) {
        if (sets.contains(TrainingSet.FEDAVG)) {
            FederatedTraining.requireMemory(settings);
        }
        RunSettings run = settings.run();
        Comparison comparison = new Comparison(settings, folder, sets);
        var sources = new SyntheticSources(settings, folder, comparison.real());
        LongConsumer progress =
                step -> observer.progress("steps", step, run.segmentation().steps(), "");
        List<UNetScore> scores = new ArrayList<>();
        for (TrainingSet set : sets) {
            List<TrainingSample> synthetic =
                    set.synthetic().map(source -> sources.synthetic(observer)).orElse(List.of());
            observer.stage("U-Net on " + set.name());
            UNetScore score = set.equals(TrainingSet.FEDAVG)
                    ? comparison.cached(set, () -> FederatedTraining.score(run, comparison, progress))
                    : comparison.score(set, synthetic, progress);
            observer.note(set.name() + ": Dice " + TextTable.decimal(score.dice(), 4));
            scores.add(score);
        }
        write(scores);
        return scores;
    }

    private void write(List<UNetScore> scores) {
        Utility utility = Utility.of(scores);
        String sheets = Html.note("The folder sheets has a picture of each synthetic data set, below real images.");
        folder.writeText("utility.csv", utility.csv());
        folder.writeJson("utility.json", utility);
        folder.writeText(
                "report.html", new ResultPage("AsynDGAN experiment", List.of(), scores, sheets, List.of()).html());
    }
}
