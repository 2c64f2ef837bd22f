package org.asyndgan.cli.hospital;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.asyndgan.cli.option.MainOptions;
import org.asyndgan.cli.option.RunFlags;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserGuard;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserPlan;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserTraining;
import org.asyndgan.discriminator.algorithm.denoiser.TrainedDenoiser;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.secret.SimulatedSecret;
import org.asyndgan.discriminator.attack.DenoiserAttacks;
import org.asyndgan.discriminator.attack.DenoiserReconstruction;
import org.asyndgan.discriminator.attack.HalfSeparation;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runs.plan.Preset;
import org.asyndgan.runs.plan.RunPlanner;
import org.asyndgan.runs.report.AttackTables;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code asyndgan audit}: measures how much a site's denoiser memorises its patients. */
@Command(
        name = "audit",
        description = {
            "Trains a denoiser on each of two groups of one site's patients, and attacks each on both groups. Every"
                    + " patient is thus once a training patient and once unseen, so differences between patients cancel.",
            "Runs on one thread, without Kafka. A failed attack does not prove privacy."
        },
        footer = "  ./asyndgan audit --data samples/nuclei/tissue --patients 12")
@MainOptions({"--data", "--patients", "--unguarded", "--draft-site-steps"})
public final class AuditCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Option(names = "--data", required = true, paramLabel = "DIR", description = "Folder of one site.")
    private Path data;

    @Option(names = "--patients", paramLabel = "N", description = "Patients per group (${DEFAULT-VALUE}).")
    private int patients = 10;

    @Option(
            names = "--unguarded",
            description =
                    "A positive control: trains only on the first group, to the last step and without augmentation.")
    private boolean isUnguarded;

    @Mixin
    private final RunFlags flags = RunFlags.ofPlan(Preset.DEFAULT, "name", "quorum", "deadline", "maxStaleness");

    @Override
    public void run() {
        LogFile.anywhere();
        Engine.useThreads(1);
        PrintWriter out = spec.commandLine().getOut();
        SiteFolder site = SiteFolder.open(data);
        List<SiteFolder> groups = List.of(group(site, 0), group(site, 1));
        RunPlanner planner = flags.planner();
        var summary = DatasetSummary.of(
                new DatasetFolder(data, List.of(site)),
                planner.requested().image().reading());
        RunSettings run = planner.plan(summary.profile());
        List<DenoiserPlan> plans =
                groups.stream().map(group -> plan(run, group)).toList();
        List<DenoiserAttacks> attacks = new ArrayList<>();
        List<TrainedDenoiser> trained = new ArrayList<>();
        for (int own = 0; own < (isUnguarded ? 1 : 2); own++) {
            DenoiserPlan plan = plans.get(own);
            DenoiserTraining training = DenoiserTraining.completed(plan);
            out.println(
                    "Group " + (own + 1) + ", " + plan.masks().count() + " training images. " + training.description());
            trained.add(training.result().orElseThrow(() -> new IllegalArgumentException(training.description())));
            attacks.add(DenoiserAttacks.of(
                    plan, trained.get(own), plans.get(1 - own).masks()));
        }
        DenoiserAttacks pooled = DenoiserAttacks.pooled(attacks);
        List<DenoiserReconstruction> reconstructions = new ArrayList<>(pooled.reconstructions());
        if (!isUnguarded) {
            reconstructions.addAll(HalfSeparation.of(plans, trained));
        }
        out.println();
        out.println(AttackTables.ofDenoiser(reconstructions).markdown());
        out.println(AttackTables.ofMembership(pooled.membership()).markdown());
    }

    /** Returns the site with every second of its first training patients. */
    private SiteFolder group(SiteFolder site, int first) {
        List<String> all = site.cases(Split.TRAIN).stream()
                .map(CaseFiles::group)
                .distinct()
                .toList();
        int min = DenoiserGuard.STANDARD.minPatients();
        if (patients < min || patients > all.size() / 2) {
            throw new IllegalArgumentException("--patients " + patients + " is out of range: a group needs at least "
                    + min + ", and site " + site.name() + " has " + all.size() + " training patients for both groups");
        }
        List<String> chosen = IntStream.range(0, patients)
                .mapToObj(i -> all.get(2 * i + first))
                .toList();
        List<CaseFiles> cases = site.cases(Split.TRAIN).stream()
                .filter(files -> chosen.contains(files.group()))
                .toList();
        return site.withCases(cases);
    }

    private DenoiserPlan plan(RunSettings run, SiteFolder group) {
        byte[] secret = SimulatedSecret.of(run.seed(), new SiteId(group.name()));
        SharedMasks masks = SharedMasks.of(
                run, Preparation.of(group, run.classTable(), run.dataset()).onHeap(), secret);
        return LocalSite.denoiserPlan(run, masks, secret)
                .with(new DenoiserGuard(DenoiserGuard.STANDARD.minPatients(), !isUnguarded));
    }
}
