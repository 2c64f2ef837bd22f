package org.asyndgan.lab.experiment;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.LazyList;
import org.asyndgan.cli.report.ContactSheet;
import org.asyndgan.cli.report.Html;
import org.asyndgan.cli.report.RunReport;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.segmentation.algorithm.SampleFile;
import org.asyndgan.segmentation.evaluation.Comparison;
import org.asyndgan.segmentation.evaluation.ExperimentObserver;
import org.asyndgan.segmentation.evaluation.ExperimentSettings;
import org.asyndgan.segmentation.evaluation.ResultFolder;
import org.asyndgan.segmentation.evaluation.TextTable;
import org.asyndgan.segmentation.evaluation.Utility;
import org.asyndgan.unet.SegmentationData;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.UNetScore;

/** Runs a {@link Comparison} of some training sets, and writes its report and tables. */
public final class Experiment {

    private static final int SHEET_ROWS = 5;
    private static final int SHEET_CANDIDATES = 200;

    private final ExperimentSettings settings;
    private final RunSettings run;
    private final ResultFolder folder;

    /** Fails with ADG-620 if a patient has both training and test cases. */
    public Experiment(ExperimentSettings settings, ResultFolder folder) {
        settings.requireTestCases();
        settings.data().sites().forEach(Comparison::requireDisjointPatients);
        this.settings = settings;
        this.run = settings.run();
        this.folder = folder;
    }

    /**
     * Returns the score of each set, and trains only the networks whose results are not in the folder yet.
     *
     * @throws CodedException ADG-610 before training if memory is short, ADG-624 if {@link ResultFolder} I/O fails
     */
    public List<UNetScore> run(List<TrainingSet> sets, ExperimentObserver observer) {

        Comparison comparison = new Comparison(settings, folder, sets);

        LongConsumer progress =
                step -> observer.progress("steps", step, run.segmentation().steps(), "");
        List<UNetScore> scores = new ArrayList<>();
        for (TrainingSet set : sets) {
            List<TrainingSample> synthetic = set.usesSynthetic() ? synthetic(comparison.real(), observer) : List.of();
            observer.stage("U-Net on " + set.name());
            UNetScore score = comparison.score(set, synthetic, progress);
            observer.note(set.name() + ": Dice " + TextTable.decimal(score.dice(), 4));
            scores.add(score);
        }
        write(scores);
        return scores;
    }

    /** Returns the synthetic samples, and trains the generator first unless the folder has them. */
    private List<TrainingSample> synthetic(SegmentationData real, ExperimentObserver observer) {
        String file = "pairs/asyndgan-seed" + run.seed() + ".json";
        byte[][] stored = folder.computeIfAbsent(file, byte[][].class, () -> generate(real, observer));
        return new LazyList<>(stored.length, i -> SampleFile.decode(stored[i], run));
    }

    /** Returns the encoded samples of a new generator, and writes a contact sheet with real images above them. */
    private byte[][] generate(SegmentationData real, ExperimentObserver observer) {
        observer.stage("Training the generator");
        List<LocalSite> sites = settings.siteFolders().stream().map(this::open).toList();
        try (var training = new InProcessTraining(run, CentralGenerator.network(run), sites)) {
            training.denoiserVerdicts().forEach(observer::note);
            List<TrainingSample> samples = training.finish(observer);
            List<List<TrainingSample>> bands = List.of(
                    EvenlySpaced.of(real.training(), SHEET_CANDIDATES), EvenlySpaced.of(samples, SHEET_CANDIDATES));
            String sheet = "sheets/asyndgan-seed" + run.seed() + ".png";
            folder.write(sheet, file -> ContactSheet.write(file, bands, SHEET_ROWS, run));
            return samples.stream().map(SampleFile::encode).toArray(byte[][]::new);
        }
    }

    private LocalSite open(SiteFolder files) {
        return LocalSite.of(run, SiteDataset.load(files, run.classTable(), run.dataset()));
    }

    private void write(List<UNetScore> scores) {
        Utility utility = Utility.of(scores);
        String sheets = Html.note("The folder sheets has a picture of each synthetic data set, below real images.");
        folder.writeText("utility.csv", utility.csv());
        folder.writeJson("utility.json", utility);
        folder.writeText(
                "report.html",
                Html.page(
                        "AsynDGAN experiment",
                        List.of(Html.verdict(utility.verdict()), Html.table(RunReport.diceTable(scores)), sheets)));
    }
}
