package org.asyndgan.lab.attack;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.FolderTree;
import org.asyndgan.base.PatientMinimum;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.copycheck.CopyFinder;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserGuard;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserPlan;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserTraining;
import org.asyndgan.discriminator.algorithm.denoiser.ReconstructionAttack;
import org.asyndgan.discriminator.algorithm.denoiser.TrainedDenoiser;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.secret.SimulatedSecret;
import org.asyndgan.discriminator.attack.DenoiserAttacks;
import org.asyndgan.discriminator.attack.DenoiserReconstruction;
import org.asyndgan.discriminator.attack.Reconstruction;
import org.asyndgan.imaging.file.Csv;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.image.Warp;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.output.PngFile;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runtime.page.Drawing;
import org.asyndgan.segmentation.evaluation.TextTable;

/**
 * Attacks the denoisers of two small sites that are made from one site's pictures, with a weakness that a guard must cover.
 *
 * <p>The sites are written to files, so that they pass through the product's loader. Each one's training patients are the
 * other one's unseen patients, so differences between patients cancel.
 */
final class DenoiserTrial {

    private static final List<String> HEADER = List.of(
            "case",
            "patients counted",
            "verdicts (kept step)",
            "largest gap of any attack",
            "means of four that the copy check finds");

    private static final int PATIENTS = 10;
    private static final int FRAMES = 12;
    private static final int UNGUARDED_STEPS = 400;

    /** Three grey levels. */
    private static final double FRAME_NOISE = 3 / 127.5;

    private final RunSettings run;
    private final SiteDataset source;
    private final Weakness weakness;
    private final SplittableRandom random;

    private DenoiserTrial(RunSettings standard, SiteDataset source, Weakness weakness) {
        if (standard.dataset().hasVolumes() || Set.copyOf(source.patients()).size() < 2 * PATIENTS) {
            throw new IllegalArgumentException("The attacks on the guard need the pictures of " + 2 * PATIENTS
                    + " training patients with ids; choose another site");
        }
        this.run = weakness == Weakness.NO_GUARD ? standard.with("draft.siteSteps", UNGUARDED_STEPS) : standard;
        this.source = source;
        this.weakness = weakness;
        this.random = new SplittableRandom(run.seed());
    }

    /** Returns a row for each weakness. */
    static TextTable table(RunSettings run, SiteDataset source, Screen screen) throws IOException {
        List<List<String>> rows = new ArrayList<>();
        for (Weakness weakness : Weakness.values()) {
            List<String> row = new DenoiserTrial(run, source, weakness).row();
            screen.note(String.join("; ", row));
            rows.add(row);
        }
        return new TextTable(HEADER, rows);
    }

    /** A denoiser is attacked whatever its verdict. */
    private List<String> row() throws IOException {
        List<DenoiserPlan> plans = List.of(plan(0), plan(1));
        var patients = new StringJoiner(", ");
        var verdicts = new StringJoiner(", ");
        List<DenoiserAttacks> attacks = new ArrayList<>();
        long found = 0;
        for (int own = 0; own < plans.size(); own++) {
            DenoiserPlan plan = plans.get(own);
            DenoiserTraining training = DenoiserTraining.completed(plan);
            Optional<TrainedDenoiser> trained = training.result();
            patients.add(Integer.toString(plan.masks().imagesByPatient().size()));
            verdicts.add(training.verdict()
                    + trained.map(one -> " (" + one.keptStep() + ")").orElse(""));
            if (trained.isPresent()) {
                var attack = DenoiserAttacks.of(
                        plan, trained.get(), plans.get(1 - own).masks());
                attacks.add(attack);
                found += ReconstructionAttack.countCopies(
                        attack.averagedMembers(), CopyFinder.forDrafts(run, plan.masks()));
            }
        }
        DenoiserAttacks pooled = DenoiserAttacks.pooled(attacks);
        String gap = pooled.reconstructions().stream()
                .map(DenoiserReconstruction::correlations)
                .max(Comparator.comparingDouble(Reconstruction::gap))
                .map(best -> best.difference() + " (" + best.name() + ")")
                .orElse("no answer");
        return List.of(
                weakness.name(),
                patients.toString(),
                verdicts.toString(),
                gap,
                found + " of " + pooled.averagedMembers().size());
    }

    private DenoiserPlan plan(int firstPatient) throws IOException {
        Path folder = Files.createTempDirectory("site");
        try {
            write(folder, firstPatient);
            var images = Preparation.of(SiteFolder.open(folder).named(source.site()), run.classTable(), run.dataset())
                    .onHeap();
            byte[] secret = SimulatedSecret.of(run.seed(), new SiteId(source.site()));
            return LocalSite.denoiserPlan(run, SharedMasks.of(run, images, secret), secret)
                    .with(new DenoiserGuard(PatientMinimum.COUNT, weakness != Weakness.NO_GUARD));
        } finally {
            FolderTree.discard(folder);
        }
    }

    /** Writes every second patient, under random file names. */
    private void write(Path folder, int firstPatient) throws IOException {
        List<List<Integer>> patients = List.copyOf(source.imagesByPatient());
        List<List<String>> manifest = new ArrayList<>(List.of(List.of("file", "split", "patient")));
        Path images = Files.createDirectory(folder.resolve("images"));
        for (int patient = 0; patient < PATIENTS; patient++) {
            List<TrainingSample> slices = patients.get(2 * patient + firstPatient).stream()
                    .map(image -> source.sample(image, 0))
                    .toList();
            for (TrainingSample picture : pictures(slices)) {
                String name = Long.toHexString(random.nextLong()) + ".png";
                Files.write(images.resolve(name), Drawing.image(picture.image(), run.isRgb()));
                PngFile.write(
                        folder.resolve("labels").resolve(name),
                        picture.labels(),
                        run.image().labels(),
                        "");
                manifest.add(List.of(name, "train", ""));
            }
        }
        Files.writeString(folder.resolve("manifest.csv"), Csv.text(manifest));
    }

    private List<TrainingSample> pictures(List<TrainingSample> slices) {
        TrainingSample middle = slices.get(slices.size() / 2);
        return switch (weakness) {
            case FRAMES_WITHOUT_IDS ->
                Stream.generate(() -> frame(middle)).limit(FRAMES).toList();
            case NO_GUARD -> List.of(middle);
        };
    }

    /** Shifts a picture by up to 1/64 of its side, and adds noise. */
    private TrainingSample frame(TrainingSample picture) {
        int side = run.image().size();
        int[] shift = random.ints(2, -side / 64, side / 64 + 1).toArray();
        var warp = new Warp(side, side, 0, 1, shift[0], shift[1]);
        FloatTensor noise =
                FloatTensor.generate(i -> random.nextGaussian(), picture.image().shape());
        return picture.transformed(
                image -> warp.of(image).plus(FRAME_NOISE, noise).clipped(), warp::of);
    }

    /** What is wrong with the sites. */
    enum Weakness {
        /** The control comes first, because the other rows mean nothing if the attacks fail on it. */
        NO_GUARD,
        FRAMES_WITHOUT_IDS
    }
}
