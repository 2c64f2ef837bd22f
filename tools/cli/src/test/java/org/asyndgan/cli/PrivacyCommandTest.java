package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.asyndgan.discriminator.algorithm.privacy.KeyedRandom;
import org.asyndgan.discriminator.algorithm.privacy.PrivacyLedger;
import org.asyndgan.discriminator.algorithm.privacy.PrivacyPlan;
import org.asyndgan.discriminator.algorithm.privacy.SubsampledGaussian;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivacyCommandTest {

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    void printsTheNoiseForABudgetByImageAndByPatient() {
        assertThat(run(
                        "plan",
                        "--images",
                        "500",
                        "--patients",
                        "45",
                        "--privacy-batch",
                        "8",
                        "--steps",
                        "1000",
                        "--privacy-epsilon",
                        "3"))
                .isZero();

        assertThat(out.toString().lines())
                .anyMatch(line -> line.startsWith("Unit image: 500 units, 8 per step on average (q = 0.01600)"))
                .anyMatch(line -> line.startsWith("Unit patient: 45 units"))
                .anyMatch(line -> line.contains("all 12 images of a patient together have epsilon 36.0,"))
                .anyMatch(line -> line.contains("the data set was useless"))
                .filteredOn(line -> line.endsWith("required for --steps"))
                .hasSize(2);
    }

    @Test
    void refusesABatchOfMorePatientsThanThereAre() {
        assertThat(run(
                        "plan",
                        "--images",
                        "500",
                        "--patients",
                        "5",
                        "--privacy-batch",
                        "8",
                        "--steps",
                        "1000",
                        "--privacy-epsilon",
                        "3"))
                .isEqualTo(2);

        assertThat(err.toString()).contains("--privacy-batch", "number of units");
    }

    @Test
    void printsALedgerRunByRun(@TempDir Path folder) {
        KeyedRandom secret = new KeyedRandom("0123456789abcdef".getBytes(StandardCharsets.US_ASCII));
        try (PrivacyLedger ledger = PrivacyLedger.open(folder, "patient", secret, () -> Instant.EPOCH)) {
            for (byte step = 0; step < 20; step++) {
                ledger.charge(
                        step < 12 ? "first" : "second",
                        new byte[] {step},
                        new SubsampledGaussian(0.1, 4),
                        Double.POSITIVE_INFINITY,
                        1e-5);
            }
        }

        assertThat(run("ledger", folder.toString())).isZero();

        double epsilon = new PrivacyPlan(0.1, 5, 1e-5).spent(4, 20);
        assertThat(out.toString().lines()).first().isEqualTo("Ledger " + folder + ", by patient");
        assertThat(out.toString()).contains(String.format(Locale.ROOT, "Epsilon %.3f at delta 1.0E-5", epsilon));
    }

    @Test
    void reportsThatThereIsNoLedger(@TempDir Path folder) {
        assertThat(run("ledger", folder.toString())).isEqualTo(2);
        assertThat(err.toString()).startsWith("There is no ledger in " + folder + ".");
    }

    private int run(String... arguments) {
        List<String> words = new ArrayList<>(List.of("privacy"));
        words.addAll(List.of(arguments));
        return Asyndgan.commandLine()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(words.toArray(String[]::new));
    }
}
