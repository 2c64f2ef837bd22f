package org.asyndgan.discriminator.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck;
import org.asyndgan.discriminator.algorithm.gradient.DpSgdSettings;
import org.asyndgan.discriminator.algorithm.gradient.InputHashChain;
import org.asyndgan.discriminator.algorithm.privacy.LedgerState;
import org.asyndgan.discriminator.algorithm.privacy.PrivacyPlan;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LedgerAccountTest {

    private static final int PAIRS = 12;
    private static final List<String> PATIENTS =
            IntStream.range(0, PAIRS).mapToObj(i -> "p" + i % 3).toList();

    @TempDir
    Path folder;

    @TempDir
    Path data;

    @Test
    void protectsPatientsIfAllAreNamed() {
        DpSgdSettings training = plan("run", 3, PATIENTS, null);

        assertThat(training.unit()).isEqualTo("patient");
        assertThat(training.units()).containsExactly(List.of(0, 3, 6, 9), List.of(1, 4, 7, 10), List.of(2, 5, 8, 11));
    }

    @Test
    void protectsImagesWithoutPatientIdsOrOnRequest() {
        assertThat(plan("run", 3).unit()).isEqualTo("image");
        assertThat(plan("run", 3).units()).hasSize(PAIRS);
        assertThat(plan("run", 3, PATIENTS, PrivacyUnit.IMAGE)).isEqualTo(plan("run", 3));
    }

    /** 100 steps, a fiftieth and 64 more. */
    @Test
    void derivesTheNoiseFromTheBudget() {
        assertThat(plan("run", 3).noise())
                .isEqualTo(new PrivacyPlan(2.0 / PAIRS, 3, 1e-5).noiseFor(166).orElseThrow());
    }

    @Test
    void aLaterRunGetsTheRemainingBudgetAndIsRefusedIfItIsTooSmall() {
        double first = plan("first", 3).noise();
        spend("first", 80);

        assertThat(plan("second", 3).noise()).isBetween(1.3 * first, 1.5 * first);
        assertThat(spend("second", 166)).isBetween(2.95, 3.0);
        assertThatThrownBy(() -> plan("third", 3)).hasMessageEndingWith("larger --privacy-epsilon. (ADG-425)");
        assertThat(plan("third", 5).noise()).isLessThan(first);
        assertThat(plan("first", 5).noise()).as("a run keeps its noise").isEqualTo(first);
    }

    @Test
    void aRepeatedStepHasTheSameRandomNumbersAndIsFree() {
        double spent = spend("run", 2);
        long randomNumber = randomNumber();

        assertThat(spend("run", 2))
                .isEqualTo(spent)
                .isEqualTo(new PrivacyPlan(2.0 / PAIRS, 3, 1e-5)
                        .spent(plan("run", 3).noise(), 2));
        assertThat(randomNumber()).isEqualTo(randomNumber);
    }

    private long randomNumber() {
        try (var account = new LedgerAccount(folder, "run", plan("run", 3))) {
            return account.keyedRandom().at("noise", 0).nextLong();
        }
    }

    private double spend(String run, int steps) {
        try (var account = new LedgerAccount(folder, run, plan(run, 3))) {
            for (int step = 0; step < steps; step++) {
                assertThat(account.charge(InputHashChain.beginning(run + step))).isTrue();
            }
        }
        return LedgerState.read(folder).epsilon(1e-5);
    }

    private DpSgdSettings plan(String run, double epsilon) {
        return plan(run, epsilon, List.of(), null);
    }

    private DpSgdSettings plan(String name, double epsilon, List<String> patients, PrivacyUnit unit) {
        RunSettings run = RunSettings.DEFAULT.with(Map.of("name", name, "steps", 100, "image.size", 8));
        SiteDataset dataset = SiteDataset.load(site(patients), run.classTable(), run.dataset());
        var properties = new SiteProperties(
                "mercy",
                "data",
                null,
                List.of(),
                false,
                false,
                false,
                false,
                false,
                CopyCheck.Mode.PAUSE,
                epsilon,
                1e-5,
                unit,
                2,
                "ledger");
        return LedgerAccount.plan(
                properties,
                new SiteImages(
                        run, dataset, 0, new SiteImages.CaseSize("", run.image().size())),
                LedgerState.readOrEmpty(folder));
    }

    /** Writes a site of blank images; {@code patients} may be empty. */
    private SiteFolder site(List<String> patients) {
        StringBuilder manifest = new StringBuilder("file,split,patient\n");
        try {
            for (int i = 0; i < PAIRS; i++) {
                String name = (char) ('a' + i) + ".png";
                manifest.append(name + ",train," + (patients.isEmpty() ? "" : patients.get(i)) + "\n");
                for (String kind : List.of("images", "labels")) {
                    Path file = Files.createDirectories(data.resolve(kind)).resolve(name);
                    ImageIO.write(new BufferedImage(8, 8, BufferedImage.TYPE_BYTE_GRAY), "png", file.toFile());
                }
            }
            Files.writeString(data.resolve("manifest.csv"), manifest);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return SiteFolder.open(data).named("mercy");
    }
}
