package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.asyndgan.base.ErrorCode;
import org.junit.jupiter.api.Test;

class TroubleshootingPageTest {

    @Test
    void hasSectionsOnlyForErrorCodesThatExist() throws IOException {
        assertThat(Files.readAllLines(Path.of("../docs/troubleshooting.md")))
                .filteredOn(line -> line.startsWith("### ADG-"))
                .isNotEmpty()
                .doesNotHaveDuplicates()
                .isSubsetOf(
                        Stream.of(ErrorCode.values()).map(code -> "### " + code).toList());
    }
}
