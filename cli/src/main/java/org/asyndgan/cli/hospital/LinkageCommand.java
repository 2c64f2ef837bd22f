package org.asyndgan.cli.hospital;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.asyndgan.base.Seed;
import org.asyndgan.cli.attack.Attack;
import org.asyndgan.cli.attack.MaskMembership;
import org.asyndgan.cli.attack.MaskMembership.Candidate;
import org.asyndgan.cli.option.MainOptions;
import org.asyndgan.cli.option.RunFlags;
import org.asyndgan.cli.plan.Preset;
import org.asyndgan.cli.plan.RunPlanner;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.generator.algorithm.shape.FramedMaskModel;
import org.asyndgan.generator.algorithm.shape.OrganChoice;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.protocol.RunSettings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code asyndgan audit linkage}: measures how well new masks reveal which patients they were built from. */
@Command(
        name = "linkage",
        description = {
            "Divides all patients into five parts, builds new masks from each four, and runs the membership attacks on masks"
                    + " with the fifth as non-members. Prints each attack's mean AUC.",
            "Trains nothing."
        },
        footer = "  ./asyndgan audit linkage --data samples/nuclei")
@MainOptions({"--data"})
final class LinkageCommand implements Runnable {

    private static final int SPLITS = 5;

    /** The most that a data set has by default. */
    private static final int MASKS_PER_CASE = 4;

    /** Each split needs two non-members. */
    private static final int MIN_PATIENTS = 2 * SPLITS;

    @Spec
    private CommandSpec spec;

    @Option(names = "--data", required = true, paramLabel = "DIR", description = "Folder with one subfolder per site.")
    private Path data;

    @Mixin
    private final RunFlags flags = RunFlags.ofPlan(
            Preset.DEFAULT,
            RunSettings.DEFAULT.values().keySet().stream()
                    .filter(path -> !path.matches("seed|image\\..*|generator\\.organs"))
                    .toArray(String[]::new));

    @Override
    public void run() {
        LogFile.anywhere();
        PrintWriter out = spec.commandLine().getOut();
        DatasetFolder folder = DatasetFolder.open(data);
        RunPlanner planner = flags.planner();
        var summary = DatasetSummary.of(folder, planner.requested().image().plane());
        RunSettings run = planner.plan(summary.profile());
        List<Candidate> cases = new ArrayList<>();
        for (SiteFolder site : folder.sites()) {
            cases.addAll(Candidate.allOf(
                    SiteDataset.load(site, run.classTable(), run.dataset()),
                    run.image().sliceSpacing()));
        }
        List<String> patients =
                cases.stream().map(Candidate::patient).distinct().toList();
        if (patients.size() < MIN_PATIENTS) {
            throw new IllegalArgumentException(data + " has " + patients.size() + " patients, but five splits need "
                    + MIN_PATIENTS + "; pass more sites");
        }
        List<CaseMask> masks = cases.stream().map(Candidate::mask).toList();
        OrganChoice choice =
                OrganChoice.of(masks, masks.stream().map(CaseMask::fieldOfView).toList(), run, new Seed(run.seed()));
        out.println(patients.size() + " patients. New masks: " + choice.describe() + ".");
        int[] order = new Seed(run.seed()).permutation(patients.size());
        Map<String, DoubleSummaryStatistics> aucs = new LinkedHashMap<>();
        for (int split = 0; split < SPLITS; split++) {
            int heldOut = split;
            List<Candidate> candidates = cases.stream()
                    .map(one -> new Candidate(
                            one.patient(), order[patients.indexOf(one.patient())] % SPLITS != heldOut, one.mask()))
                    .toList();
            for (Attack attack : attack(run, choice.organs(), candidates)) {
                aucs.computeIfAbsent(attack.name(), unused -> new DoubleSummaryStatistics())
                        .accept(attack.auc().value());
            }
        }
        out.println("| attack | mean AUC | range | splits |\n| --- | --- | --- | --- |");
        aucs.forEach((name, auc) -> out.printf(
                Locale.ROOT,
                "| %s | %.2f | %.2f to %.2f | %d |%n",
                name,
                auc.getAverage(),
                auc.getMin(),
                auc.getMax(),
                auc.getCount()));
    }

    private List<Attack> attack(RunSettings run, Set<Integer> organs, List<Candidate> candidates) {
        List<CaseMask> members = candidates.stream()
                .filter(Candidate::isMember)
                .map(Candidate::mask)
                .toList();
        var model = new FramedMaskModel(members, run, organs, new Seed(run.seed()));
        List<CaseMask> published = IntStream.range(0, MASKS_PER_CASE * members.size())
                .mapToObj(number -> model.sample(number % members.size(), number))
                .toList();
        return new MaskMembership(candidates, published, run.sliceDistance()).attack(run.classLayout());
    }
}
