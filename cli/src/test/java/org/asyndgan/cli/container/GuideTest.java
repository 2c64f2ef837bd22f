package org.asyndgan.cli.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Counts the commands that {@link GuidesIT} runs. */
class GuideTest {

    @Test
    void aHospitalNeedsFiveCommandsUpToItsFirstApproval() throws IOException {
        List<String> commands = Guide.read("hospital.md").commands();

        assertThat(commands.get(4)).contains("runs approve");
        assertThat(commands.subList(0, 5))
                .as("no command hides others, and no check is left out")
                .noneMatch(command -> command.matches(".*[&;|`$].*"))
                .anyMatch(command -> command.contains("inspect"))
                .anyMatch(command -> command.contains("--dry-run"));
    }
}
