package org.asyndgan.cli;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Locale;
import java.util.OptionalDouble;
import org.asyndgan.discriminator.algorithm.privacy.LedgerState;
import org.asyndgan.discriminator.algorithm.privacy.PrivacyLedger;
import org.asyndgan.discriminator.algorithm.privacy.PrivacyPlan;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code asyndgan privacy}: differential privacy budgets and privacy audits. */
@Command(
        name = "privacy",
        synopsisSubcommandLabel = "COMMAND",
        description = "Plans a differential privacy budget, shows the budget spent, or audits a finished run.",
        footer = "  ./asyndgan privacy audit --run demo",
        subcommands = {PrivacyCommand.PlanCommand.class, PrivacyCommand.LedgerCommand.class, AuditCommand.class})
public final class PrivacyCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        spec.commandLine().usage(spec.commandLine().getOut());
    }

    /** {@code asyndgan privacy plan}. */
    @Command(
            name = "plan",
            description = {
                "Prints the noise that a budget requires, and the steps that it allows at other noise levels.",
                "Sigma is the noise multiplier: the noise's standard deviation divided by the clipping norm. The"
                        + " privacy unit is an image, or a patient with all their images. Epsilon uses zero-out"
                        + " adjacency: a unit's contribution is replaced by zero, and the number of units is public."
                        + " The plan covers one run."
            },
            footer = "  ./asyndgan privacy plan --images 500 --patients 45 --steps 2000 --privacy-epsilon 3")
    static final class PlanCommand implements Runnable {

        private static final double[] NOISES = {1, 2, 4, 8, 16, 32};

        @Spec
        private CommandSpec spec;

        @Option(names = "--images", required = true, paramLabel = "N", description = "Number of training images.")
        private long images;

        @Option(names = "--patients", paramLabel = "P", description = "Number of patients, if known.")
        private Long patients;

        @Option(
                names = "--max-images",
                paramLabel = "M",
                description = "Maximum number of images per patient (default: the mean, rounded up).")
        private Long maxImages;

        @Option(
                names = "--privacy-batch",
                paramLabel = "B",
                description = "Expected number of units sampled per step (${DEFAULT-VALUE}).")
        private long batch = 8;

        @Option(names = "--steps", required = true, paramLabel = "T", description = "Number of discriminator steps.")
        private long steps;

        @Option(names = "--privacy-epsilon", required = true, paramLabel = "E", description = "Epsilon of the budget.")
        private double epsilon;

        @Option(names = "--privacy-delta", paramLabel = "D", description = "Delta of the budget (${DEFAULT-VALUE}).")
        private double delta = 1e-5;

        @Override
        public void run() {
            require(
                    images >= 1 && batch >= 1 && steps >= 1,
                    "--images, --privacy-batch and --steps must be at least 1");
            require(patients == null || (patients >= 1 && patients <= images), "--patients must be from 1 to --images");
            require(
                    maxImages == null || (maxImages >= 1 && maxImages <= images),
                    "--max-images must be from 1 to --images");
            require(epsilon > 0, "--privacy-epsilon must be above 0");
            require(
                    delta >= 1e-9 && delta < 1,
                    "--privacy-delta must be from 1e-9 to 1, and well below 1 / (number of units)");
            require(
                    batch <= (patients == null ? images : patients),
                    "--privacy-batch must not exceed the number of units (images or patients)");
            PrintWriter out = spec.commandLine().getOut();
            print(out, "image", images);
            if (patients != null) {
                warn(out);
                out.println();
                print(out, "patient", patients);
            }
            out.printf("%nIn our trial with 90 patients at five sites and a budget of epsilon 8, the data set was"
                    + " useless: it gave a Dice score of 0.003 on tumours, and the real images 0.715."
                    + " See docs/privacy.md#the-cost-of-differential-privacy.%n");
        }

        private void require(boolean isMet, String message) {
            if (!isMet) {
                throw new ParameterException(spec.commandLine(), message + ".");
            }
        }

        private void print(PrintWriter out, String unit, long units) {
            double rate = (double) batch / units;
            PrivacyPlan plan = new PrivacyPlan(rate, epsilon, delta);
            out.printf(
                    Locale.ROOT,
                    "Unit %s: %d units, %d per step on average (q = %.4g), delta %s%s%n",
                    unit,
                    units,
                    batch,
                    rate,
                    delta,
                    delta * units > 0.1 ? ", which is large for so few units: keep it well below " + 1.0 / units : "");
            out.printf(Locale.ROOT, "  %-8s %12s %10s%n", "sigma", "steps", "epsilon");
            OptionalDouble noise = plan.noiseFor(steps);
            if (noise.isPresent()) {
                row(out, plan, noise.getAsDouble(), steps, "  required for --steps");
            } else {
                out.printf(Locale.ROOT, "  no noise level keeps %d steps within epsilon %s%n", steps, epsilon);
            }
            for (double sigma : NOISES) {
                long allowed = plan.stepsFor(sigma);
                if (allowed == 0) {
                    out.printf(Locale.ROOT, "  %-8.2f %12d   a single step exceeds the budget%n", sigma, 0);
                } else {
                    row(out, plan, sigma, allowed, "");
                }
            }
        }

        /** Warns about group privacy: the k images of one patient together have k times the epsilon. */
        private void warn(PrintWriter out) {
            long together = maxImages == null ? (images + patients - 1) / patients : maxImages;
            out.printf(
                    Locale.ROOT,
                    "  With images as units, all %d images of a patient together have epsilon %s, and a larger delta.%n",
                    together,
                    together * epsilon);
        }

        private void row(PrintWriter out, PrivacyPlan plan, double noise, long allowed, String note) {
            out.printf(Locale.ROOT, "  %-8.2f %12d %10.3f%s%n", noise, allowed, plan.spent(noise, allowed), note);
        }
    }

    /** {@code asyndgan privacy ledger}. */
    @Command(
            name = "ledger",
            description = "Prints the charges in a site's privacy ledger per run, and the total epsilon.",
            footer = "  ./asyndgan privacy ledger /var/lib/asyndgan-ledger")
    static final class LedgerCommand implements Runnable {

        @Spec
        private CommandSpec spec;

        @Parameters(paramLabel = "DIR", description = "Ledger folder (the site's privacy-ledger setting).")
        private Path folder;

        @Option(
                names = "--privacy-delta",
                paramLabel = "D",
                description = "Delta at which epsilon is reported (${DEFAULT-VALUE}).")
        private double delta = 1e-5;

        @Option(
                names = "--adopt",
                description = "Accepts a copy or a restored backup as the ledger. Use it only if the original is lost"
                        + " and the copy includes the last run.")
        private boolean adopt;

        @Override
        public void run() {
            if (!(delta > 0 && delta < 1)) {
                throw new ParameterException(spec.commandLine(), "--privacy-delta must lie between 0 and 1.");
            }
            if (!LedgerState.isIn(folder)) {
                throw new ParameterException(spec.commandLine(), "There is no ledger in " + folder + ".");
            }
            if (adopt) {
                PrivacyLedger.adopt(folder);
            }
            LedgerState ledger = LedgerState.read(folder);
            PrintWriter out = spec.commandLine().getOut();
            out.printf("Ledger %s, by %s%n", folder, ledger.unit());
            out.printf("  %-24s %10s %12s %10s%n", "run", "sigma", "rate", "steps");
            ledger.charges()
                    .forEach(charge -> out.printf(
                            Locale.ROOT,
                            "  %-24s %10.2f %12.4g %10d%n",
                            charge.run(),
                            charge.step().noise(),
                            charge.step().rate(),
                            charge.steps()));
            if (ledger.unnamed() > 0) {
                out.printf(
                        "  %d of these steps are reserved but not confirmed: a run is in progress or exited"
                                + " unexpectedly.%n",
                        ledger.unnamed());
            }
            out.printf(
                    Locale.ROOT,
                    "Epsilon %.3f at delta %s, zero-out adjacency (RDP), for all runs combined.%n",
                    ledger.epsilon(delta),
                    delta);
        }
    }
}
