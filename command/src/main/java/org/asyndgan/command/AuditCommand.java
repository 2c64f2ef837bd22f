package org.asyndgan.command;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.command.plan.LocalData;
import org.asyndgan.command.plan.LocalSettings;
import org.asyndgan.command.plan.RunFolder;
import org.asyndgan.command.progress.LogFile;
import org.asyndgan.core.checkpoint.Snapshot;
import org.asyndgan.core.checkpoint.SnapshotFile;
import org.asyndgan.core.checkpoint.SnapshotFolder;
import org.asyndgan.core.generator.CentralGenerator;
import org.asyndgan.core.generator.GeneratorSnapshot;
import org.asyndgan.core.generator.References;
import org.asyndgan.core.protocol.MaskUse;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.core.site.SharedMasks;
import org.asyndgan.discriminator.worker.SiteSecret;
import org.asyndgan.experiment.ResultFolder;
import org.asyndgan.experiment.audit.AuditedSite;
import org.asyndgan.experiment.audit.Hits;
import org.asyndgan.experiment.audit.MaskLinkage;
import org.asyndgan.experiment.audit.PrivacyAudit;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.nn.network.Network;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code asyndgan privacy audit}: runs privacy attacks against a finished run. */
@Command(
        name = "audit",
        description = {
            "Runs membership inference, linkage and reconstruction attacks against a finished demo or train run, using its"
                    + " synthetic images, masks, gradients and discriminators.",
            "Writes audit.html, audit.json and linkage.json to the run folder. A failed attack does not prove privacy."
        },
        footer = "  ./asyndgan privacy audit --run demo")
public final class AuditCommand implements Runnable {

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
                    "Number of images to reconstruct per site, or 0 for none. Each takes about two minutes at 64 pixels"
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
        References references = References.of(folder.run(), folder.local().referenceFolder());
        List<PrivacyAudit> audits = new ArrayList<>();
        List<LabelMap> masks = new ArrayList<>();
        List<String> patients = new ArrayList<>();
        for (SiteFolder site : data.sites()) {
            Function<RunSettings, SiteDataset> loader =
                    run -> folder.local().withholdsBody() ? data.load(site, run).withoutBody() : data.load(site, run);
            SiteDataset images = loader.apply(folder.run());
            byte[] secret = SiteSecret.read(folder.state(), new SiteId(images.site()));
            SharedMasks shared = SharedMasks.of(folder.run(), images, secret);
            List<String> owners = images.patients().isEmpty() ? images.names() : images.patients();
            List<List<String>> ids = shared.idsOfCases();
            for (int i = 0; i < ids.size(); i++) {
                ids.get(i).forEach(id -> masks.add(shared.labels(new MaskUse(id, 0))));
                patients.addAll(Collections.nCopies(ids.get(i).size(), site.name() + "/" + owners.get(i)));
            }
            if (images.trainSize() >= MIN_MEMBERS && images.testSamples().size() >= MIN_NON_MEMBERS) {
                PrivacyAudit audit = attack(folder, references, images, secret, loader);
                out.println(site.name());
                out.println(audit.membershipTable().markdown());
                out.println(Hits.table(audit.other()).markdown());
                if (reconstructed > 0) {
                    out.println(audit.reconstructionTable().markdown());
                }
                audits.add(audit);
            }
        }
        List<Hits> linkage = new MaskLinkage(folder.run(), masks, patients).attack();
        out.println(PrivacyAudit.LINKAGE);
        out.println(Hits.table(linkage).markdown());
        ResultFolder results = new ResultFolder(folder.path());
        results.writeJson("linkage.json", linkage);
        if (audits.isEmpty()) {
            throw new CodedException(
                    ErrorCode.AUDIT_TOO_FEW_IMAGES,
                    "No site of run " + name + " has the " + MIN_MEMBERS + " training and " + MIN_NON_MEMBERS
                            + " held-out images that the attacks on images need. Mark more cases as \"test\" in the manifest's"
                            + " split column and train again.");
        }
        results.writeJson("audit.json", audits.stream().collect(Collectors.toMap(PrivacyAudit::site, audit -> audit)));
        out.println("Report: " + results.writeText("audit.html", PrivacyAudit.page(name, audits, linkage)));
    }

    private PrivacyAudit attack(
            RunFolder folder,
            References references,
            SiteDataset images,
            byte[] secret,
            Function<RunSettings, SiteDataset> loader) {
        LocalSettings local = folder.local();
        RunSettings run = folder.run();

        try (Network generator = CentralGenerator.network(run);
                Network discriminator = run.discriminatorNetwork().open(0)) {
            SnapshotFile ofGenerator = snapshot(folder.stateOf("generator"));
            generator.parameters().assign(ofGenerator.read(Object.class).tensor(Snapshot.AVERAGE));
            discriminator
                    .parameters()
                    .assign(snapshot(folder.stateOf("site-" + images.site()))
                            .read(Object.class)
                            .tensor(Snapshot.WEIGHTS));
            var site = new AuditedSite(
                    run,
                    references,
                    images,
                    images.testSamples(),
                    local.hasDifferentialPrivacy(),
                    SharedMasks.of(run, images, secret),
                    discriminator);
            PrintWriter progress = spec.commandLine().getErr();
            return PrivacyAudit.of(
                    site,
                    generator,
                    GeneratorSnapshot.painter(ofGenerator, site.masks().site(), !local.withholdsBody()),
                    reconstructed,
                    loader,
                    attack -> progress.println("Reconstructing images of " + images.site() + ": " + attack));
        }
    }

    private SnapshotFile snapshot(Path state) {
        return SnapshotFolder.latestIn(state, spec.commandLine().getErr()::println)
                .orElseThrow(() -> new CodedException(
                        ErrorCode.NOTHING_TO_EXPORT, state + " contains no snapshot. Let the run finish first."));
    }
}
