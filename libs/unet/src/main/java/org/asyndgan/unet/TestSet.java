package org.asyndgan.unet;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.Parallel;
import org.asyndgan.base.Pool;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.Unlabelled;
import org.asyndgan.imaging.image.VoxelCentres;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.labels.LabelReader;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.prepared.LoadedCase;
import org.asyndgan.imaging.scan.Scan;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.Parameters;
import org.asyndgan.nn.network.StateDictionary;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.unet.dice.PatientScore;
import org.asyndgan.unet.dice.SegmentationScorer;

/**
 * The held-out real cases that all U-Nets of a comparison are scored on. They are read from the user's files each time.
 *
 * @param sites the sites, of which only the test cases are used
 */
public record TestSet(RunSettings run, List<SiteFolder> sites) {

    /** The region of all classes together, such as the whole tumour; scored if there are several classes. */
    public static final String FOREGROUND = "foreground";

    /** Scores a saved U-Net of this run, which was trained on so many samples. */
    public UNetScore score(TrainingSet trainedOn, int samples, NetworkFile file) {
        return scoreWith(trainedOn, samples, parameters -> StateDictionary.assign(parameters, file.tensors()));
    }

    /** Scores the run's U-Net, whose copies get their weights from a function. */
    UNetScore scoreWith(TrainingSet trainedOn, int samples, Consumer<Parameters> weights) {
        return score(trainedOn, samples, () -> {
            Network network = new RunNetworks(run).uNet().open(0);
            weights.accept(network.parameters());
            return network;
        });
    }

    /** Scores copies of a network against the label files, on their own grid and per patient. */
    UNetScore score(TrainingSet trainedOn, int samples, Supplier<Network> opener) {
        Map<String, List<PatientScore>> bySite = new TreeMap<>();
        boolean areVolumes = sites.stream()
                .flatMap(site -> site.cases(Split.TEST).stream())
                .allMatch(files -> files.scan().isVolume());
        try (var networks = new Pool<>(opener, Network::close)) {
            for (SiteFolder site : sites) {
                var patients = new SitePatients(run, site.cases(Split.TEST));
                LabelReader labels = site.labelReader();
                Parallel.forEach(
                        "test cases of " + site.name(),
                        site.cases(Split.TEST),
                        SegmentationTraining.memory(run).copiesAtOnce(),
                        files -> {
                            LoadedCase loaded = LoadedCase.read(
                                    site, files, labels, run.image().reading());
                            return new Predicted(
                                    loaded.classes(run.classTable()),
                                    loaded.unlabelled(run.classTable()),
                                    networks.use(network -> new Segmenter(run, network).predict(loaded.scan())),
                                    gridOf(loaded.scan(), areVolumes));
                        },
                        (files, one) -> patients.add(files, one));
                if (!site.cases(Split.TEST).isEmpty()) {
                    bySite.put(site.name(), patients.scores());
                }
            }
        }
        return UNetScore.of(trainedOn, samples, bySite);
    }

    /** One picture among the test cases puts all of them into pixels, because a mean needs one unit. */
    private static VoxelCentres gridOf(Scan scan, boolean areVolumes) {
        return areVolumes
                ? scan.volume().orElseThrow().centres()
                : VoxelCentres.inPixels(scan.slices(), scan.height(), scan.width());
    }

    /** Returns a scorer for the run's classes, its regions, and {@link #FOREGROUND} unless a region equals that. */
    static SegmentationScorer scorer(RunSettings run) {
        ClassTable table = run.classTable();
        Map<String, Set<Integer>> targets = new LinkedHashMap<>();
        IntStream.range(1, table.classes()).forEach(k -> targets.put(table.name(k), Set.of(k)));
        int classes = targets.size();
        run.image()
                .regionValues()
                .forEach((name, values) -> targets.putIfAbsent(
                        name, values.stream().map(table.values()::indexOf).collect(Collectors.toSet())));
        Set<Integer> foreground = IntStream.range(1, table.classes()).boxed().collect(Collectors.toSet());
        if (!targets.containsValue(foreground)) {
            targets.putIfAbsent(FOREGROUND, foreground);
        }
        return new SegmentationScorer(targets, classes);
    }

    private record Predicted(LabelMap truth, Unlabelled unlabelled, LabelMap found, VoxelCentres grid) {}

    /** Scores each patient as soon as their last case is in, so that the distances of a whole site are never held. */
    private static final class SitePatients {

        private final RunSettings run;
        private final Map<String, CaseFiles> lastCases = new LinkedHashMap<>();
        private final Map<String, SegmentationScorer> open = new HashMap<>();
        private final Map<String, PatientScore> finished = new HashMap<>();

        SitePatients(RunSettings run, List<CaseFiles> cases) {
            this.run = run;
            cases.forEach(files -> lastCases.put(files.group(), files));
        }

        void add(CaseFiles files, Predicted one) {
            String patient = files.group();
            open.computeIfAbsent(patient, _ -> scorer(run))
                    .add(patient, one.truth(), one.unlabelled(), one.found(), one.grid());
            if (files.equals(lastCases.get(patient))) {
                finished.put(patient, open.remove(patient).patients().getFirst());
            }
        }

        /** In the order of the patients' first cases. */
        List<PatientScore> scores() {
            return lastCases.keySet().stream().map(finished::get).toList();
        }
    }
}
