package org.asyndgan.lab.attack;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.cli.attack.Attack;
import org.asyndgan.cli.attack.DenoiserAttacks;
import org.asyndgan.cli.attack.DenoiserReconstruction;
import org.asyndgan.cli.attack.MaskMembership;
import org.asyndgan.cli.attack.MaskMembership.Candidate;
import org.asyndgan.cli.attack.Reconstruction;
import org.asyndgan.cli.plan.LocalData;
import org.asyndgan.cli.plan.RunFolder;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserPlan;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserTraining;
import org.asyndgan.discriminator.worker.SiteSecret;
import org.asyndgan.generator.algorithm.dataset.DatasetPlan;
import org.asyndgan.generator.algorithm.dataset.GeneratorFile;
import org.asyndgan.generator.algorithm.folding.GeneratorSnapshot;
import org.asyndgan.generator.algorithm.image.CaseRenderer;
import org.asyndgan.generator.algorithm.image.Style;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runtime.checkpoint.Snapshot;
import org.asyndgan.runtime.checkpoint.SnapshotFile;
import org.asyndgan.runtime.checkpoint.SnapshotFolder;
import org.asyndgan.segmentation.evaluation.ResultFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code asyndgan attack}: runs privacy attacks against a finished run. */
@Command(
        name = "attack",
        description = {
            "Attacks a finished demo or train run: infers membership from its masks and denoisers, and reconstructs"
                    + " images from its generator, denoisers and gradients.",
            "Prints the results, and writes audit.json and linkage.json to the run folder. A failed attack does not prove privacy."
        },
        footer = "  ./asyndgan attack --run demo")
public final class AttackCommand implements Runnable {

    private static final int MIN_MEMBERS = 4;
    private static final int MIN_NON_MEMBERS = 2;

    @Spec
    private CommandSpec spec;

    @Option(names = "--run", required = true, paramLabel = "NAME", description = "Name of the run.")
    private String name;

    @Option(names = "--runs", paramLabel = "DIR", description = "Folder that contains the runs (${DEFAULT-VALUE}).")
    private Path runs = Path.of("runs");

    @Option(
            names = "--images",
            paramLabel = "N",
            description =
                    "Number of images to reconstruct from each discriminator, or 0 for none. Each takes about two minutes at 64 pixels"
                            + " (${DEFAULT-VALUE}).")
    private int reconstructed = 2;

    @Override
    public void run() {
        if (reconstructed < 0) {
            throw new IllegalArgumentException("--images " + reconstructed + " is negative; choose 0 or more");
        }
        LogFile.anywhere();
        RunFolder folder = RunFolder.existing(runs, name);
        LocalData data = LocalData.of(folder);
        PrintWriter out = spec.commandLine().getOut();

        Map<SiteFolder, SiteDataset> datasets = new LinkedHashMap<>();
        for (SiteFolder site : data.sites()) {
            datasets.put(site, data.loadAsShared(folder, site, folder.run()));
        }
        // The masks come first, because the attacks on images take much longer.
        List<SiteId> inDataset = GeneratorFile.read(RunFolder.findResult(folder.path(), GeneratorFile.NAME))
                .sites();
        List<Attack> linkage = attackMasks(
                folder.run(),
                data.datasetPlan(folder, folder.run(), inDataset),
                datasets.values().stream()
                        .filter(site -> inDataset.contains(new SiteId(site.site())))
                        .toList(),
                out);
        ResultFolder results = new ResultFolder(folder.path());
        results.writeJson("linkage.json", linkage);
        Map<String, SiteAudit> audits = new TreeMap<>();
        for (SiteFolder site : data.sites()) {
            SiteDataset images = datasets.get(site);
            byte[] secret = SiteSecret.read(folder.state(), new SiteId(images.site()));
            if (images.trainSize() >= MIN_MEMBERS && images.testSamples().size() >= MIN_NON_MEMBERS) {
                SiteAudit audit = attack(folder, images, secret, run -> data.loadAsShared(folder, site, run));
                out.println(site.name());
                audit.print(out);
                audits.put(site.name(), audit);
            }
        }
        if (audits.isEmpty()) {
            throw new CodedException(
                    ErrorCode.AUDIT_TOO_FEW_IMAGES,
                    "No site of run " + name + " has the " + MIN_MEMBERS + " training and " + MIN_NON_MEMBERS
                            + " held-out images that the attacks on images need. Mark more cases as \"test\" in the manifest's"
                            + " split column and train again.");
        }
        results.writeJson("audit.json", audits);
    }

    /** Prints how the published masks compare with the real ones, and what they tell about membership. */
    private static List<Attack> attackMasks(
            RunSettings run, DatasetPlan plan, List<SiteDataset> sites, PrintWriter out) {
        double sliceSpacing = plan.masks().stream().anyMatch(mask -> mask.depth() > 1)
                ? run.image().sliceSpacing()
                : 0;
        List<Candidate> candidates = sites.stream()
                .flatMap(site -> Candidate.allOf(site, sliceSpacing).stream())
                .toList();
        List<Attack> attacks =
                new MaskMembership(candidates, plan.masks(), run.sliceDistance()).attack(run.classLayout());
        out.println(plan.comparison().markdown(run::className));
        out.println("Membership of patients, from the masks of the synthetic data set");
        out.println(
                attacks.isEmpty()
                        ? "Not measured: it needs 4 training and 2 held-out patients with labels."
                        : Attack.table(attacks).markdown());
        return attacks;
    }

    private SiteAudit attack(
            RunFolder folder, SiteDataset images, byte[] secret, Function<RunSettings, SiteDataset> loader) {
        RunSettings run = folder.run();

        var ofGenerator = new GeneratorSnapshot(snapshot(folder.stateOf("generator")));
        Style style = ofGenerator
                .style(new SiteId(images.site()))
                .orElseThrow(() -> new CodedException(
                        ErrorCode.NOTHING_TO_EXPORT,
                        "Site " + images.site() + " never joined the run, so there is nothing to attack."));
        try (CaseRenderer generator = ofGenerator.open();
                Network discriminator = run.discriminatorNetwork().open(0)) {
            discriminator
                    .parameters()
                    .assign(snapshot(folder.stateOf("site-" + images.site()))
                            .read(Object.class)
                            .tensor(Snapshot.WEIGHTS));
            var site = new AuditedSite(
                    run, images, images.testSamples(), LocalData.sharedMasks(folder, images, secret), discriminator);
            PrintWriter progress = spec.commandLine().getErr();
            Consumer<String> starting =
                    attack -> progress.println("Reconstructing images of " + images.site() + ": " + attack);
            List<Reconstruction> reconstructions = reconstructed == 0
                    ? List.of()
                    : new ReconstructionAttacks(site, generator, style, reconstructed).run(loader, starting);
            DenoiserPlan plan = LocalSite.denoiserPlan(run, site.masks(), secret);
            return DenoiserTraining.stored(
                            plan,
                            folder.stateOf("site-" + images.site()),
                            spec.commandLine().getErr()::println)
                    .map(trained -> DenoiserAttacks.of(
                            plan, trained, LocalData.sharedMasks(folder, images.ofTestCases(), secret)))
                    .map(attacks -> new SiteAudit(attacks.membership(), attacks.reconstructions(), reconstructions))
                    .orElse(new SiteAudit(List.of(), List.of(), reconstructions));
        }
    }

    private SnapshotFile snapshot(Path state) {
        return SnapshotFolder.latestIn(state, spec.commandLine().getErr()::println)
                .orElseThrow(() -> new CodedException(
                        ErrorCode.NOTHING_TO_EXPORT, state + " contains no snapshot. Let the run finish first."));
    }

    /** The results for one site. The first two lists are empty if it has answered from no denoiser. */
    record SiteAudit(
            List<Attack> membership, List<DenoiserReconstruction> fromDenoiser, List<Reconstruction> reconstructions) {

        void print(PrintWriter out) {
            if (fromDenoiser.isEmpty()) {
                out.println("The site's state has no denoiser that it may answer from, so none was attacked.");
            } else {
                out.println(Attack.table(membership).markdown());
                out.println(DenoiserReconstruction.table(fromDenoiser).markdown());
            }
            if (!reconstructions.isEmpty()) {
                out.println(Reconstruction.table(reconstructions).markdown());
            }
        }
    }
}
