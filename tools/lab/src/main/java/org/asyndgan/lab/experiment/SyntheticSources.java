package org.asyndgan.lab.experiment;

import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.LazyList;
import org.asyndgan.cli.ContactSheet;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserGuard;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.segmentation.algorithm.SampleFile;
import org.asyndgan.segmentation.algorithm.SegmentationData;
import org.asyndgan.segmentation.algorithm.TrainingSet;
import org.asyndgan.segmentation.evaluation.ExperimentObserver;
import org.asyndgan.segmentation.evaluation.ExperimentSettings;
import org.asyndgan.segmentation.evaluation.ResultFolder;

/** Trains an experiment's generator. Finished data sets are cached in the folder. */
final class SyntheticSources {

    private static final int SHEET_ROWS = 5;
    private static final int SHEET_CANDIDATES = 200;

    /** The paper's ten sites have three or four patients each. */
    private static final DenoiserGuard SMALL_SITE_GUARD = new DenoiserGuard(2, /* restrainsTraining= */ true);

    private final ExperimentSettings settings;
    private final RunSettings run;
    private final ResultFolder folder;
    private final SegmentationData real;
    private final Set<TrainingSet> wanted;

    /** The synthetic samples of all {@code sets} come from one training of AsynDGAN. */
    SyntheticSources(ExperimentSettings settings, ResultFolder folder, SegmentationData real, List<TrainingSet> sets) {
        this.settings = settings;
        this.run = settings.run();
        this.folder = folder;
        this.real = real;
        this.wanted = sets.stream().flatMap(set -> set.synthetic().stream()).collect(Collectors.toSet());
    }

    /** Returns the samples of a set's {@linkplain TrainingSet#synthetic source}. */
    List<TrainingSample> synthetic(TrainingSet source, ExperimentObserver observer) {
        if (isMissing(source)) {
            observer.stage("Training the generator");
            try (InProcessTraining training = asyndgan()) {
                training.denoiserVerdicts().forEach(observer::note);
                storeMissingSets(training, observer);
            }
        }
        byte[][] stored = folder.find(fileOf(source), byte[][].class).orElseThrow();
        return new LazyList<>(stored.length, i -> SampleFile.decode(stored[i], run));
    }

    private void storeMissingSets(InProcessTraining training, ExperimentObserver observer) {
        if (isMissing(TrainingSet.DRAFT)) {
            // After its first step, the refiner still changes almost nothing.
            training.runTo(run.draftSteps() + 1, observer);
            store(TrainingSet.DRAFT, training.generate());
        }
        if (isMissing(TrainingSet.ASYNDGAN)) {
            store(TrainingSet.ASYNDGAN, training.finish(observer));
        }
    }

    private boolean isMissing(TrainingSet source) {
        return wanted.contains(source) && !Files.exists(folder.path().resolve(fileOf(source)));
    }

    private String fileOf(TrainingSet source) {
        return "pairs/" + source.name() + "-seed" + run.seed() + ".json";
    }

    /** Writes the samples, and a contact sheet with real images above synthetic ones. */
    private void store(TrainingSet source, List<TrainingSample> samples) {
        List<List<TrainingSample>> bands =
                List.of(EvenlySpaced.of(real.training(), SHEET_CANDIDATES), EvenlySpaced.of(samples, SHEET_CANDIDATES));
        String sheet = "sheets/" + source.name() + "-seed" + run.seed() + ".png";
        folder.write(sheet, file -> ContactSheet.write(file, bands, SHEET_ROWS, run));
        folder.writeJson(
                fileOf(source), samples.stream().map(SampleFile::encode).toList());
    }

    private InProcessTraining asyndgan() {
        List<LocalSite> sites = settings.siteFolders().stream().map(this::open).toList();
        return new InProcessTraining(run, CentralGenerator.network(run), sites, Map.of());
    }

    private LocalSite open(SiteFolder files) {
        LocalSite site = LocalSite.of(run, SiteDataset.load(files, run.classTable(), run.dataset()));
        return site.with(site.denoiserPlan().with(guard(settings)));
    }

    /** The rules under which the experiment's sites train their denoisers. */
    static DenoiserGuard guard(ExperimentSettings settings) {
        return settings.isRegrouped() ? SMALL_SITE_GUARD : DenoiserGuard.STANDARD;
    }
}
