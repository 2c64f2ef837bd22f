package org.asyndgan.lab.experiment;

import java.nio.file.Files;
import java.util.List;
import java.util.Map;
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
import org.asyndgan.segmentation.evaluation.ExperimentObserver;
import org.asyndgan.segmentation.evaluation.ExperimentSettings;
import org.asyndgan.segmentation.evaluation.ResultFolder;

/** Trains an experiment's generator. The finished data set is cached in the folder. */
final class SyntheticSources {

    private static final int SHEET_ROWS = 5;
    private static final int SHEET_CANDIDATES = 200;

    /** The paper's ten sites have three or four patients each. */
    private static final DenoiserGuard SMALL_SITE_GUARD = new DenoiserGuard(2, /* restrainsTraining= */ true);

    private final ExperimentSettings settings;
    private final RunSettings run;
    private final ResultFolder folder;
    private final SegmentationData real;

    SyntheticSources(ExperimentSettings settings, ResultFolder folder, SegmentationData real) {
        this.settings = settings;
        this.run = settings.run();
        this.folder = folder;
        this.real = real;
    }

    /** Returns the synthetic samples. */
    List<TrainingSample> synthetic(ExperimentObserver observer) {
        if (Files.notExists(folder.path().resolve(samplesFile()))) {
            observer.stage("Training the generator");
            try (InProcessTraining training = asyndgan()) {
                training.denoiserVerdicts().forEach(observer::note);
                store(training.finish(observer));
            }
        }
        byte[][] stored = folder.find(samplesFile(), byte[][].class).orElseThrow();
        return new LazyList<>(stored.length, i -> SampleFile.decode(stored[i], run));
    }

    private String samplesFile() {
        return "pairs/asyndgan-seed" + run.seed() + ".json";
    }

    /** Writes the samples, and a contact sheet with real images above synthetic ones. */
    private void store(List<TrainingSample> samples) {
        List<List<TrainingSample>> bands =
                List.of(EvenlySpaced.of(real.training(), SHEET_CANDIDATES), EvenlySpaced.of(samples, SHEET_CANDIDATES));
        String sheet = "sheets/asyndgan-seed" + run.seed() + ".png";
        folder.write(sheet, file -> ContactSheet.write(file, bands, SHEET_ROWS, run));
        folder.writeJson(samplesFile(), samples.stream().map(SampleFile::encode).toList());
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
