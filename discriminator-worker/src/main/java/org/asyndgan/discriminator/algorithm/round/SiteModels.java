package org.asyndgan.discriminator.algorithm.round;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.base.AtomicFile;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.PatientMinimum;
import org.asyndgan.base.PrivateFiles;
import org.asyndgan.base.format.Migrations;
import org.asyndgan.imaging.inspect.LabelLegend;
import org.asyndgan.imaging.intensity.ClassIntensities;
import org.asyndgan.imaging.intensity.IntensityComparison;
import org.asyndgan.imaging.intensity.IntensityVerdict;
import org.asyndgan.imaging.intensity.SyntheticMedians;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteScore;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.unet.ModelFiles;
import org.asyndgan.unet.SegmentationTraining;
import org.asyndgan.unet.TestSet;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.TrainingSet.Kind;
import org.asyndgan.unet.dice.PatientScore;
import org.asyndgan.unet.dice.SegmentationScore;
import org.asyndgan.unet.region.TrainedRegion;

/** The folder with a site's U-Nets of one run, and their scores on its patients. I/O errors are thrown as ADG-511. Not thread-safe. */
public final class SiteModels {

    private static final String IDENTITY = ".identity";

    private final RunSettings run;
    private final RoundData data;
    private final LabelLegend legend;
    private final Path folder;
    private final ModelTexts texts;
    private final Map<String, List<PatientScore>> testScores = new HashMap<>();

    /** Creates no file yet. */
    public SiteModels(RunSettings run, RoundData data, LabelLegend legend, Path folder) {
        this.legend = legend;
        this.run = run;
        this.data = data;
        this.folder = folder;
        this.texts = new ModelTexts(folder);
    }

    /**
     * Keeps the final model at a site that cannot read its images. The label values are those of its own U-Net, if any.
     *
     * @return the lines of the summary
     */
    public static List<String> keepUnscored(RunSettings run, String runHash, Path folder, RoundNetwork network) {
        var models = new SiteModels(run, RoundData.NONE, LabelLegend.of(run.classTable()), folder);
        models.claim(runHash);
        LabelLegend legend = models.ownLegend().orElse(models.legend);
        new SiteModels(run, RoundData.NONE, legend, folder).keepFinal(network);
        return models.texts.summary();
    }

    private Optional<LabelLegend> ownLegend() {
        try {
            return has(ModelFiles.OWN)
                    ? NetworkFile.read(folder.resolve(ModelFiles.OWN)).find(LabelLegend.METADATA, LabelLegend.class)
                    : Optional.empty();
        } catch (IOException e) {
            throw texts.unusable(e);
        }
    }

    /**
     * Marks the folder as this run's. The folder of an earlier run with this name is moved aside.
     *
     * @param identity the hash of the run file, followed by that of the images if they can be read
     */
    public void claim(String identity) {
        try {
            String earlier = has(IDENTITY) ? Files.readString(folder.resolve(IDENTITY)) : "";
            if (earlier.startsWith(identity)) {
                return;
            }
            if (!identity.startsWith(earlier)) {
                Files.move(folder, folder.resolveSibling(folder.getFileName() + "." + UUID.randomUUID()));
            }
        } catch (IOException e) {
            throw texts.unusable(e);
        }
        write(IDENTITY, file -> Files.writeString(file, identity));
    }

    boolean has(String file) {
        return Files.exists(folder.resolve(file));
    }

    void saveOwn(SegmentationTraining uNet) {
        save(
                ModelFiles.OWN,
                uNet.file(
                        Kind.OWN,
                        Map.of(
                                ModelFiles.WITHHELD_PATIENTS,
                                Integer.toString(data.borrowed().size()))));
    }

    /** Keeps the synthetic U-Net, and returns the score that may leave the site. */
    Optional<SiteScore> validate(RoundNetwork network) {
        save(ModelFiles.NETWORK, Kind.ASYNDGAN, network);
        if (data.borrowed().isEmpty()) {
            return publishable(ModelFiles.NETWORK, this::testScore, /* isOptimistic= */ false);
        }
        return publishable(ModelFiles.NETWORK, file -> score(file, data.withBorrowed()), /* isOptimistic= */ true);
    }

    /** Compares the data set's intensities with the real ones, keeps the findings, and returns what may leave the site. */
    public IntensityVerdict compare(SyntheticMedians synthetic) {
        if (synthetic.medians().isEmpty()) {
            return IntensityVerdict.UNCHECKED;
        }
        var real = ClassIntensities.ofSite(data.cases(), run.classTable(), run.dataset());
        var comparison = IntensityComparison.of(real, synthetic, run.classTable(), run.dataset());
        List<String> lines = switch (comparison.verdict()) {
            case UNCHECKED ->
                List.of(
                        "The data set's intensities were not judged here. That needs a class in five patients, and a channel with a unit or cases in this site's style.");
            case MATCH ->
                List.of("The centre's medians of the synthetic intensities show no clear mismatch with this site's.");
            case MISMATCH ->
                comparison.mismatches().stream()
                        .map(line -> "The data set is POOR for this site. " + line)
                        .toList();
        };
        boolean isMismatch = comparison.verdict() == IntensityVerdict.MISMATCH;
        write(ModelTexts.MISMATCHES, file -> Files.write(file, isMismatch ? lines : List.of()));
        write(ModelTexts.INTENSITIES, file -> Files.write(file, lines));
        return Migrations.reportsIntensities(run.format()) ? comparison.verdict() : IntensityVerdict.UNCHECKED;
    }

    /** Keeps the final model, and returns the score that may leave the site. It may have seen the borrowed patients, so they do not count. */
    Optional<SiteScore> keepFinal(RoundNetwork network) {
        save(ModelFiles.FINAL, network.updates() > 0 ? Kind.FINAL : Kind.ASYNDGAN, network);
        Map<String, List<PatientScore>> scores = Stream.of(ModelFiles.FINAL, ModelFiles.NETWORK, ModelFiles.OWN)
                .filter(file -> has(file) && mean(testScore(file)).isPresent())
                .collect(Collectors.toMap(file -> file, this::testScore));
        boolean hasImages = !data.equals(RoundData.NONE);
        int borrowed = data.borrowed().size();
        var result = new FinalScores(run.name(), folder, network.updates() > 0, hasImages, borrowed, scores);
        var summary = new ModelSummary(result);
        List<String> lines = LazyList.concat(List.of(summary.lines(), texts.intensities()));
        write(ModelTexts.WARNINGS, file -> Files.write(file, summary.warnings()));
        write(ModelTexts.SUMMARY, file -> Files.write(file, lines));
        return publishable(ModelFiles.FINAL, this::testScore, /* isOptimistic= */ false);
    }

    /** Leaves out rare classes, because a network that finds only such a class would reveal the Dice of a few patients. */
    private Optional<SiteScore> publishable(
            String file, Function<String, List<PatientScore>> scores, boolean isOptimistic) {
        return mean(scores.apply(file))
                .filter(score -> !common(score).isEmpty())
                .map(score -> new SiteScore(
                        publishedDice(score),
                        publishedDice(mean(scores.apply(ModelFiles.OWN)).orElseThrow()),
                        isOptimistic,
                        omitted(score)));
    }

    private static double publishedDice(SegmentationScore score) {
        return Math.round(100 * score.of(common(score)).dice()) / 100.0;
    }

    private static List<String> omitted(SegmentationScore score) {
        return score.classes().keySet().stream()
                .filter(Predicate.not(common(score)::contains))
                .toList();
    }

    private static List<String> common(SegmentationScore score) {
        return score.classes().keySet().stream()
                .filter(name -> PatientMinimum.isMetBy(score.classes().get(name).patients()))
                .toList();
    }

    private List<PatientScore> testScore(String file) {
        return testScores.computeIfAbsent(file, name -> score(name, data.cases()));
    }

    private List<PatientScore> score(String file, SiteFolder cases) {
        if (cases.cases(Split.TEST).isEmpty()) {
            return List.of();
        }
        try (var uNet = SegmentationTraining.finished(
                run, SegmentationTraining.weightsIn(NetworkFile.read(folder.resolve(file)), run), data.training())) {
            return uNet.score(TrainingSet.FINAL, new TestSet(run, List.of(cases)))
                    .patients()
                    .get(cases.name());
        } catch (IOException e) {
            throw texts.unusable(e);
        }
    }

    /** Averages the classes without the regions; empty if no patient has one. */
    private Optional<SegmentationScore> mean(List<PatientScore> patients) {
        List<String> classes = IntStream.range(1, run.classTable().classes())
                .mapToObj(run.classTable()::name)
                .toList();
        return patients.stream().anyMatch(PatientScore::hasGroundTruth)
                ? Optional.of(PatientScore.mean(patients).of(classes))
                : Optional.empty();
    }

    private void save(String file, Kind kind, RoundNetwork network) {
        try (var uNet = SegmentationTraining.finished(run, network.weights(), data.training())) {
            save(file, uNet.file(kind, Map.of()));
        }
    }

    private void save(String name, NetworkFile network) {
        write(name, TrainedRegion.stored(data.region(), network).with(LabelLegend.METADATA, legend)::writeInPlace);
    }

    private void write(String name, AtomicFile.Writing writing) {
        try {
            PrivateFiles.write(PrivateFiles.createFolder(folder).resolve(name), writing);
        } catch (IOException e) {
            throw texts.unusable(e);
        }
    }
}
