package org.asyndgan.cli.centre;

import java.io.PrintWriter;
import java.util.Optional;
import org.asyndgan.cli.option.LocalRunOption;
import org.asyndgan.cli.option.WorkerFlags;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.kafka.codec.DeadLetter;
import org.asyndgan.kafka.link.DeadLetters;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runs.plan.RunFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code asyndgan dead-letters}: lists the rejected records of a run and why they were rejected. */
@Command(
        name = "dead-letters",
        description = {
            "Prints the latest records that a run's workers rejected, with time, offset, site, kind and reason.",
            "RUN is a finished demo or train run on this machine. For a federation, pass the operator's kit;"
                    + " other parties cannot read dead letters."
        },
        footer = {"  ./asyndgan dead-letters demo", "  ./asyndgan dead-letters --run nuclei --kit federation/operator"})
public final class DeadLettersCommand implements Runnable {

    private static final int MAX_REASON = 300;
    private static final int MAX_RECORDS = 100;
    private static final String ROW = "%-24s  %-36s  %-12s  %-17s  %s%n";

    @Spec
    private CommandSpec spec;

    @Mixin
    private final LocalRunOption local = new LocalRunOption();

    @Option(names = "--run", paramLabel = "NAME", description = "Name of a run in the federation (default: latest).")
    private String run;

    @Mixin
    private final WorkerFlags flags = WorkerFlags.ofLink();

    @Override
    public void run() {
        LogFile.anywhere();
        if (local.isGiven() == (run != null || flags.isGiven())) {
            throw new ParameterException(
                    spec.commandLine(),
                    "Specify either a local RUN, or a federation with --kit or with --brokers and --registry.");
        }
        print(local.isGiven() ? ofLocalRun() : DeadLetters.latest(flags.link(), Optional.ofNullable(run), MAX_RECORDS));
    }

    private DeadLetters ofLocalRun() {
        try (LocalStack stack =
                LocalStack.open(RunFolder.existing(local.runs, local.name).path())) {
            return DeadLetters.latest(RunFolder.link(stack), Optional.empty(), MAX_RECORDS);
        }
    }

    private void print(DeadLetters found) {
        PrintWriter out = spec.commandLine().getOut();
        if (found.entries().isEmpty()) {
            out.println("No records were rejected in run " + found.run() + ".");
        } else {
            out.println("Records that were rejected in run " + found.run() + ":");
            out.printf(ROW, "when", "record", "site", "kind", "reason");
        }
        for (DeadLetters.Entry entry : found.entries()) {
            DeadLetter letter = entry.value();
            out.printf(
                    ROW,
                    entry.at(),
                    printable(letter.topic()) + " @ " + letter.offset(),
                    letter.site().map(SiteId::slug).orElse("-"),
                    letter.why().kind().label(),
                    printable(letter.why().reason()));
        }
        if (found.invalid() > 0) {
            out.println(found.invalid() + " more records in the dead-letter topics cannot be decoded.");
        }
    }

    /** Removes control characters: a site writes its own dead letters, so their text is untrusted. */
    private static String printable(String text) {
        String line = text.replaceAll("[\\p{Cntrl}\\p{Cf}]", "?");
        return line.length() <= MAX_REASON ? line : line.substring(0, MAX_REASON) + "…";
    }
}
