package org.asyndgan.cli.centre;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.asyndgan.cli.Asyndgan;
import org.asyndgan.kafka.link.GeneratorLink;
import org.asyndgan.kafka.link.RunAdmin;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.protocol.Rejection;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.port.Arrival;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lists the dead letters of a finished run whose broker has stopped. */
@Tag("long")
class DeadLettersCommandIT {

    private static final String REASON = "does not begin with the magic byte 0 and a schema's id";

    @TempDir
    private static Path runs;

    private static String elsewhere;
    private static String ofLatestRun;

    @BeforeAll
    static void createFinishedRun() throws Exception {
        Path run = Files.createDirectory(runs.resolve("tiny"));
        RunSettings settings = RunSettings.DEFAULT.with("name", "tiny");
        Files.writeString(run.resolve("run.json"), settings.toJson());
        try (LocalStack stack = LocalStack.open(run)) {
            String brokers = stack.broker().bootstrapServers();
            String registry = stack.registry().url();
            var link = LinkSettings.plain(brokers, registry);
            SiteId mercy = new SiteId("mercy");
            RunAdmin.open(link, settings, List.of(mercy));
            try (var generator = new GeneratorLink(link, settings, List.of(mercy))) {
                generator.deadLetter(mercy, Arrival.Source.ANSWERS, 0, new Rejection(Rejection.Kind.INVALID, REASON));
            }
            String[] there = {"dead-letters", "--run=tiny", "--brokers=" + brokers, "--registry=" + registry};
            elsewhere = result(there).out();
            ofLatestRun = result(there[0], there[2], there[3]).out();
        }
    }

    @Test
    void listsRejectedRecordsWithReasons() {
        Outcome table = result("dead-letters", "tiny", "--runs=" + runs);

        assertThat(table.exitCode()).isZero();
        assertThat(table.out().lines())
                .hasSize(3)
                .last()
                .asString()
                .matches("\\S+Z +asyndgan.gradients.mercy.tiny @ 0 +mercy +invalid +" + REASON);
        assertThat(table.out()).as("as for a run elsewhere").isEqualTo(elsewhere);
    }

    @Test
    void showsTheLatestRunByDefault() {
        assertThat(ofLatestRun).contains("in run tiny").isEqualTo(elsewhere);
    }

    @Test
    void reportsAnUnknownRun() {
        assertThat(result("dead-letters", "other", "--runs=" + runs).error())
                .startsWith("There is no run other in " + runs + ": no file ")
                .endsWith("(ADG-130)");
    }

    private static Outcome result(String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter error = new StringWriter();
        int code = Asyndgan.commandLine()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(error, true))
                .execute(arguments);
        return new Outcome(code, out.toString().strip(), error.toString().strip());
    }

    private record Outcome(int exitCode, String out, String error) {}
}
