package org.asyndgan.lab.attack;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserPlan;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserTraining;
import org.asyndgan.discriminator.algorithm.denoiser.TrainedDenoiser;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.attack.DenoiserAttacks;
import org.asyndgan.discriminator.worker.SiteSecret;
import org.asyndgan.generator.algorithm.folding.GeneratorSnapshot;
import org.asyndgan.generator.algorithm.image.CaseRenderer;
import org.asyndgan.generator.algorithm.image.Style;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runs.plan.LocalData;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.runs.report.AttackTables;
import org.asyndgan.runtime.checkpoint.Snapshot;
import org.asyndgan.runtime.checkpoint.SnapshotFile;
import org.asyndgan.runtime.checkpoint.SnapshotFolder;
import org.asyndgan.segmentation.evaluation.TextTable;

/** Attacks on the networks that a local run has stored. A site's test patients are the unseen ones. */
record FinishedRun(RunFolder folder, LocalData data, Screen screen) {

    private static final int MIN_MEMBERS = 4;
    private static final int MIN_NON_MEMBERS = 2;

    /** Returns the tables of membership and reconstruction, or none if the site cannot be attacked. */
    List<TextTable> attackDenoiser(SiteFolder site) {
        SiteDataset images = data.loadAsShared(folder, site, folder.run());
        if (!hasEnough(images)) {
            return List.of();
        }
        DenoiserPlan plan = LocalSite.denoiserPlan(folder.run(), masks(images), secret(images));
        Optional<TrainedDenoiser> trained =
                DenoiserTraining.stored(plan, folder.stateOf("site-" + site.name()), screen::note);
        if (trained.isEmpty()) {
            screen.note("Not attacked: the site has no denoiser that it may answer from.");
            return List.of();
        }
        var attacks = DenoiserAttacks.of(plan, trained.get(), masks(testCases(site)));
        return List.of(
                AttackTables.ofMembership(attacks.membership()), AttackTables.ofDenoiser(attacks.reconstructions()));
    }

    /** Returns the table for this many reconstructed images, or none if the site cannot be attacked. */
    List<TextTable> attackGradients(SiteFolder site, int count) {
        RunSettings run = folder.run();
        SiteDataset images = data.loadAsShared(folder, site, run);
        if (!hasEnough(images)) {
            return List.of();
        }
        var ofGenerator = new GeneratorSnapshot(snapshot(folder.stateOf("generator")));
        Style style = ofGenerator
                .style(new SiteId(images.site()))
                .orElseThrow(() -> new CodedException(
                        ErrorCode.NOTHING_TO_EXPORT,
                        "Site " + images.site() + " never joined the run, so there is nothing to attack."));
        try (CaseRenderer generator = ofGenerator.open();
                Network discriminator = new RunNetworks(run).discriminator().open(0)) {
            discriminator
                    .parameters()
                    .assign(snapshot(folder.stateOf("site-" + images.site()))
                            .read(Object.class)
                            .tensor(Snapshot.WEIGHTS));
            var audited = new AuditedSite(run, images, images.testSamples(), masks(images), discriminator);
            return List.of(AttackTables.ofReconstructions(new ReconstructionAttacks(audited, generator, style, count)
                    .run(other -> data.loadAsShared(folder, site, other), screen::note)));
        }
    }

    /** Prepares the site's test cases like its members. The other cases stay, because all decide how labels are read. */
    private SiteDataset testCases(SiteFolder site) {
        List<CaseFiles> swapped = site.cases().stream()
                .map(files -> files.with(files.split() == Split.TEST ? Split.TRAIN : Split.TEST))
                .toList();
        return data.loadAsShared(folder, site.withCases(swapped), folder.run());
    }

    private boolean hasEnough(SiteDataset images) {
        boolean hasEnough =
                images.trainSize() >= MIN_MEMBERS && images.testSamples().size() >= MIN_NON_MEMBERS;
        if (!hasEnough) {
            screen.note("Not attacked: it takes " + MIN_MEMBERS + " training and " + MIN_NON_MEMBERS + " test images.");
        }
        return hasEnough;
    }

    private SharedMasks masks(SiteDataset images) {
        return LocalData.sharedMasks(folder, images, secret(images));
    }

    private byte[] secret(SiteDataset images) {
        return SiteSecret.read(folder.state(), new SiteId(images.site()));
    }

    private SnapshotFile snapshot(Path state) {
        return SnapshotFolder.latestIn(state, screen::note)
                .orElseThrow(() -> new CodedException(
                        ErrorCode.NOTHING_TO_EXPORT, state + " contains no snapshot. Let the run finish first."));
    }
}
