package org.asyndgan.cli.hospital;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.asyndgan.cli.Asyndgan;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditCommandTest {

    private static final String DATA = "--data=../samples/nuclei/tissue";

    @Test
    @Tag("long")
    void attacksEachGroupOnceAsTrainingPatientsAndOnceAsUnseenOnes(@TempDir Path folder) throws IOException {
        Path tiny = Files.writeString(folder.resolve("run.json"), "{\"draft\": {\"size\": 16}}");

        String output =
                audit(0, DATA, "--patients=5", "--run-file=" + tiny, "--draft-unchecked", "--draft-site-steps=2");

        assertThat(output)
                .contains("Group 1, 5 training images", "Group 2, 5 training images", "error ratio", "| 10, 10 ");
        assertThat(output).as("the noise of an untrained denoiser's gap").containsPattern("standard error of 0.0[01]");
        assertThat(audit(1, DATA, "--patients=21")).contains("--patients 21 is out of range");
    }

    private static String audit(int exitCode, String... flags) {
        var output = new StringWriter();
        var out = new PrintWriter(output, true);
        String[] arguments = Stream.concat(Stream.of("audit"), Stream.of(flags)).toArray(String[]::new);
        assertThat(Asyndgan.commandLine(arguments).setOut(out).setErr(out).execute(arguments))
                .as(output::toString)
                .isEqualTo(exitCode);
        return output.toString();
    }
}
