package org.asyndgan.runs.plan;

import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserGuard;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.secret.SimulatedSecret;
import org.asyndgan.generator.algorithm.dataset.DatasetPlanner;
import org.asyndgan.generator.algorithm.dataset.MaskProgress;
import org.asyndgan.generator.algorithm.mask.MaskLibrary;
import org.asyndgan.generator.algorithm.shape.OrganChoice;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.prepared.CaseMemory;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;

/** Tries new masks on the sites' files as the generator would, so that a user learns of a refusal before any training. */
public final class MaskRehearsal {
    /** {@code inspect} loads at most this much of a site, but no fewer cases than the minimum. */
    private static final double MAX_INSPECTED_BYTES = 512 << 20;

    private static final int MIN_INSPECTED_CASES = 12;

    private final RunSettings run;
    private final MaskLibrary library;
    private final Map<SiteId, Integer> images = new TreeMap<>();

    private MaskRehearsal(RunSettings run) {
        this.run = run;
        this.library = new MaskLibrary(run);
    }

    /**
     * Returns a line on the new masks of a local run, or fails with ADG-310 to ADG-312 as its generator would.
     *
     * @param arguments those of the user's command, from the subcommand on
     */
    public static String beforeTraining(LocalData data, RunSettings run, LocalSettings local, List<String> arguments) {
        var rehearsal = new MaskRehearsal(run);
        for (SiteFolder site : rehearsal.inDataset(data.sites())) {
            SiteDataset dataset = data.load(site, run);
            rehearsal.share(local.withholdsBody() ? dataset.withoutBody() : dataset, local.withholdsSliceOrder());
        }
        return rehearsal.describe("run " + withRealMasks(arguments));
    }

    /**
     * Prints how new masks would be made from these sites alone, or why there would be none.
     *
     * @param arguments those of the {@code train} command for this data
     */
    public static void inspect(
            List<SiteFolder> sites, DatasetSummary summary, RunSettings run, List<String> arguments, PrintWriter out) {
        double imagesPerCase = (double) summary.trainImages() / summary.cases(Split.TRAIN);
        long imageBytes =
                CaseMemory.keptBytes((long) run.image().size() * run.image().size(), run.dataset());
        int maxCases = (int) Math.max(MIN_INSPECTED_CASES, MAX_INSPECTED_BYTES / (imagesPerCase * imageBytes));
        if (sites.stream().anyMatch(site -> site.cases(Split.TRAIN).size() > maxCases)) {
            out.println("New masks are tried on only " + maxCases + " cases per site; a run uses all.");
        }
        var rehearsal = new MaskRehearsal(run);
        for (SiteFolder site : rehearsal.inDataset(sites)) {
            rehearsal.share(
                    rehearsal.load(site, EvenlySpaced.of(site.cases(Split.TRAIN), maxCases)),
                    /* withholdsSliceOrder= */ false);
        }
        String remedy =
                "run " + withRealMasks(arguments) + ", or ask the centre to give that last flag to `./asyndgan plan`";
        DatasetPlanner.refusalOf(() -> out.println(rehearsal.describe(remedy)))
                .ifPresent(e -> out.println("A run on these cases alone would stop. " + e.getMessage()));
    }

    /** Leaves out the sites that are too small for a denoiser, unless all are, so that only a run without a draft is possible. */
    private List<SiteFolder> inDataset(List<SiteFolder> sites) {
        List<SiteFolder> large = sites.stream()
                .filter(site -> site.cases(Split.TRAIN).stream()
                                .map(CaseFiles::group)
                                .distinct()
                                .count()
                        >= DenoiserGuard.STANDARD.minPatients())
                .toList();
        return run.draftSteps() == 0 || large.isEmpty() ? sites : large;
    }

    private SiteDataset load(SiteFolder site, List<CaseFiles> cases) {
        var part = site.withCases(cases);
        return Preparation.of(part, run.classTable(), run.dataset()).onHeap();
    }

    private void share(SiteDataset dataset, boolean withholdsSliceOrder) {
        SiteId site = new SiteId(dataset.site());
        SharedMasks masks = SharedMasks.of(run, dataset, SimulatedSecret.of(run.seed(), site));
        library.addAll(site, (withholdsSliceOrder ? masks.withoutSliceOrder() : masks).all());
        images.put(site, masks.images());
    }

    private String describe(String remedy) {
        OrganChoice choice = new DatasetPlanner(run, library, MaskProgress.NONE)
                .rehearse(run.weighting().weigh(images), remedy);
        return "New masks: " + choice.describe() + ". A real patient scores 1; --generator-organs overrides the choice."
                + (choice.isReliable()
                        ? ""
                        : " Warning: with so few cases, wrong shapes can pass. Look at the masks of the data set.");
    }

    private static String withRealMasks(List<String> arguments) {
        return arguments.stream()
                .filter(argument -> !argument.startsWith("--generator-real-masks"))
                .map(argument ->
                        argument.matches("[\\w./=:,-]+") ? argument : "'" + argument.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" ", "`./asyndgan ", " --generator-real-masks`"));
    }
}
