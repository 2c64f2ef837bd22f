package org.asyndgan.discriminator.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.asyndgan.discriminator.algorithm.secret.SimulatedSecret;
import org.asyndgan.protocol.SiteId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class SiteSecretTest {

    private static final SiteId MERCY = new SiteId("mercy");

    @TempDir
    Path state;

    @Test
    void isGeneratedOnceAndKept() {
        byte[] first = SiteSecret.keptIn(state.resolve("new/one"));

        assertThat(SiteSecret.keptIn(state.resolve("new/one"))).isEqualTo(first).hasSize(32);
        assertThat(SiteSecret.keptIn(state.resolve("other"))).isNotEqualTo(first);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void isOwnerOnly() throws IOException {
        SiteSecret.write(state, MERCY, SimulatedSecret.of(1, MERCY));

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(SiteSecret.file(state, MERCY))))
                .isEqualTo("rw-------");
    }

    @Test
    void refusesAFileThatIsTruncated() throws IOException {
        Path file = Files.writeString(state.resolve("one"), "00ff");

        assertThatThrownBy(() -> SiteSecret.keptIn(file)).hasMessageContaining("64 hexadecimal digits");
    }

    @Test
    void derivedOnesDifferBySiteAndSeed() {
        SiteSecret.write(state, MERCY, SimulatedSecret.of(1, MERCY));

        assertThat(SiteSecret.keptIn(SiteSecret.file(state, MERCY)))
                .isEqualTo(SimulatedSecret.of(1, MERCY))
                .isNotEqualTo(SimulatedSecret.of(2, MERCY))
                .isNotEqualTo(SimulatedSecret.of(1, new SiteId("st-mary")));
    }
}
