package org.asyndgan.cli.centre;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EraseCommandTest {

    @Test
    void onlyYesConfirmsAndTheEndOfTheInputDoesNot() {
        var out = new StringWriter();
        var answers = List.of("yes", "no", "").iterator();

        assertThat(Stream.generate(() -> EraseCommand.confirms("Delete it?", new PrintWriter(out), answers))
                        .limit(4))
                .containsExactly(true, false, false, false);
        assertThat(out.toString()).contains("Delete it? Type yes");
    }
}
