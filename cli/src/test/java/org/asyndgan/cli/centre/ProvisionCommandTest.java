package org.asyndgan.cli.centre;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.asyndgan.cli.Asyndgan;
import org.asyndgan.cli.option.WorkerFlagsTest;
import org.asyndgan.federation.Kit;
import org.asyndgan.runtime.setting.LinkProperties;
import org.asyndgan.runtime.setting.Settings;
import org.asyndgan.runtime.setting.WorkerArguments;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProvisionCommandTest {

    private static final String FIRST = "--sites mercy --brokers 127.0.0.1:1 --admin-brokers 127.0.0.1:2 --registry ";

    @TempDir
    Path folder;

    private final StringWriter output = new StringWriter();

    @Test
    void theFirstCallNeedsNoBrokersAndLaterOnesRememberTheAddresses() {
        assertThat(provision(FIRST + "https://127.0.0.1:3")).isZero();
        assertThat(output.toString()).contains("Next:", "docs/deploy.md", "docker compose");

        assertThat(provision("--add-site charite --offline")).isZero();
        assertThat(output.toString()).contains("generic charite-kit --from-file=charite", "helm install charite ");
        assertThat(Kit.read(folder.resolve("kits/charite")).broker().bootstrapServers())
                .isEqualTo("127.0.0.1:1");
        assertThat(Kit.read(folder.resolve("operator")).broker().bootstrapServers())
                .isEqualTo("127.0.0.1:2");
    }

    @Test
    void flagsWinOverAFileAndThatOverTheKit() throws IOException {
        assertThat(provision(FIRST + "https://127.0.0.1:3")).isZero();
        Path file = Files.writeString(
                folder.resolve("own.properties"), "asyndgan.link.brokers=file\nasyndgan.link.federation=file");
        WorkerArguments arguments = WorkerFlagsTest.parse(
                "generator", "--kit=" + folder.resolve("kits/generator"), "--config=" + file, "--brokers=flag");

        assertThat(Settings.bind(arguments, LinkProperties.class))
                .extracting(LinkProperties::brokers, LinkProperties::federation, LinkProperties::registry)
                .containsExactly("flag", "file", "https://127.0.0.1:3");
    }

    @Test
    void wrongOptionsLeaveNoFile() {
        assertThat(provision("--revoke mercy")).isNotZero();
        assertThat(provision(FIRST + "http://127.0.0.1:3")).isNotZero();

        assertThat(output.toString()).contains("no federation", "https://HOST:PORT");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aRevocationIsAChangeOfItsOwnAndNeedsTheBrokers() {
        assertThat(provision(FIRST + "https://127.0.0.1:3 --revoke mercy --add-site north"))
                .isEqualTo(2);
        assertThat(provision(FIRST + "https://127.0.0.1:3 --revoke mercy --offline"))
                .isEqualTo(2);

        assertThat(provision(FIRST + "https://127.0.0.1:3 --revoke mercy --renew"))
                .isEqualTo(2);

        assertThat(output.toString())
                .contains("--renew does not", "--add-site and --revoke", "--revoke needs the brokers");
    }

    private int provision(String options) {
        PrintWriter out = new PrintWriter(output, true);
        return Asyndgan.commandLine()
                .setOut(out)
                .setErr(out)
                .execute(
                        Stream.concat(Stream.of("provision", "--out", folder.toString()), Stream.of(options.split(" ")))
                                .toArray(String[]::new));
    }
}
