package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.asyndgan.cli.option.WorkerFlagsTest;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck;
import org.asyndgan.discriminator.worker.SiteProperties;
import org.asyndgan.runtime.setting.LinkProperties;
import org.asyndgan.runtime.setting.Settings;
import org.asyndgan.runtime.setting.SettingsFile;
import org.asyndgan.runtime.setting.WorkerArguments;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A privacy setting that would have no effect stops the command before it publishes or writes anything. */
class MisspeltSettingsTest {

    private static final String DATA = "--data=../samples/nuclei/fluorescence-a";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({
        "ASYNDGAN_COPY_CHECK, report, ASYNDGAN_SITE_COPY_CHECK",
        "ASYNDGAN_WITHHOLD_BODY, true, ASYNDGAN_SITE_WITHHOLD_BODY",
        "ASYNDGAN_SITE_WITHOLD_BODY, true, ASYNDGAN_SITE_WITHHOLD_BODY"
    })
    @Tag("long")
    void inTheEnvironment(String name, String value, String nearest) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                Asyndgan.class.getName()));
        command.addAll(dryRun("--threads=1"));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put(name, value);

        Process process = builder.start();

        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("ADG-504", name, nearest);
        assertThat(process.waitFor()).isEqualTo(1);
        assertThat(folder.resolve("out")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({
        "asyndgan.sites.copy-check=off, ADG-504, asyndgan.site.copy-check",
        "asyndgan.site.withholdBody=true, ADG-504, asyndgan.site.withhold-body",
        "site.copy-check=off, ADG-504, asyndgan.site.copy-check",
        "asyndgan.site.copy-check.x=off, ADG-504, asyndgan.site.copy-check",
        "asyndgan.site.withhold-body=, ADG-503, asyndgan.site.withhold-body"
    })
    void inAFlag(String setting, String code, String named) {
        String set = "--set=" + setting;
        String runs = "--runs=" + folder.resolve("out");

        assertThat(refused(dryRun(set))).contains(code, named);
        assertThat(refused(List.of("demo", runs, set))).contains(code, named);
        assertThat(refused(List.of("train", "--run=first", DATA, runs, set))).contains(code, named);
    }

    /** A semicolon stands for a line break. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.yml        | asyndgan:;  withhold:;    body: true                    | ADG-504 | asyndgan.site.withhold-body
            a.yml        | asyndgan:;  threads: 1;site:;  copy-check: pause      | ADG-504 | asyndgan.site.copy-check
            a.yml        | asyngan:;  site:;    copy-check: pause                | ADG-504 | asyndgan.site.copy-check
            a.yml        | asyndgan:;  site:;    withhold-body:                  | ADG-503 | asyndgan.site.withhold-body
            a.yml        | asyndgan.site.withhold-body: ~                        | ADG-503 | asyndgan.site.withhold-body
            a.yml        | asyndgan.site.withhold-body: ${NO_SUCH_VARIABLE:}     | ADG-503 | asyndgan.site.withhold-body
            a.yml        | asyndgan.site.copy-check: [pause, report]               | ADG-503 | asyndgan.site.copy-check
            a.yml        | asyndgan.site.copy-check: reprot                       | ADG-503 | asyndgan.site.copy-check
            a.yml        | asyndgan.site.withhold-body: ture                       | ADG-503 | asyndgan.site.withhold-body
            a.yml        | asyndgan.site:;  copy-check: pause;  copy-check: pause  | ADG-462 | asyndgan.site.copy-check twice
            a.yml        | asyndgan.site.copy-check=off                          | ADG-462 | line 1
            a.yml        | asyndgan:;  site:;    name: a;   data: b                | ADG-462 | line 4
            a.yml        | ;                                                       | ADG-462 | no setting
            a.properties | asyndgan.threads=1;asyndgan.threads=2                   | ADG-462 | asyndgan.threads twice
            a.properties | site.withhold-body=true                                  | ADG-504 | asyndgan.site.withhold-body
            a.conf       | asyndgan.site.copy-check: pause                       | ADG-462 | .yml
            """)
    void inAFile(String name, String lines, String code, String named) throws IOException {
        Path file = Files.writeString(folder.resolve(name), lines.replace(';', '\n'));

        assertThat(refused(dryRun("--config=" + file))).contains(code, named);
    }

    @Test
    void aSharedFileWithARepeatedGroupLosesNothing() throws IOException {
        Path file = Files.writeString(folder.resolve("all.yml"), """
                asyndgan:
                  site:
                    copy-check: "off"
                    name: file
                  generator:
                    sites: [a, b]
                  site-page:
                    dangerously-open-to-other-machines: false
                  link:
                    kafka:
                      sasl.mechanism: ${NO_SUCH_VARIABLE:PLAIN}
                  site:
                    label-map: [255=1, 128=1]
                """);
        WorkerArguments arguments = WorkerFlagsTest.parse("site", "--name=flag", DATA, "--config=" + file);

        assertThat(Settings.bind(arguments, SiteProperties.class))
                .extracting(SiteProperties::name, SiteProperties::copyCheck, SiteProperties::labelMap)
                .containsExactly("flag", CopyCheck.Mode.OFF, List.of("255=1", "128=1"));
        assertThat(Settings.bind(arguments, LinkProperties.class).kafka()).isEqualTo(Map.of("sasl.mechanism", "PLAIN"));
    }

    @Test
    void theExampleFileHasKnownSettingsOnly() {
        Map<String, Object> example = SettingsFile.read(Path.of("../infra/managed/application.yml"));

        Settings.requireKnown(example);

        assertThat(example).containsEntry("asyndgan.link.kafka.security.protocol", "SASL_SSL");
    }

    private List<String> dryRun(String flag) {
        return List.of(
                "site",
                "--name=a",
                DATA,
                "--state=" + folder.resolve("state"),
                "--dry-run=" + folder.resolve("out"),
                flag);
    }

    private String refused(List<String> arguments) {
        StringWriter error = new StringWriter();
        int code =
                Asyndgan.commandLine().setErr(new PrintWriter(error, true)).execute(arguments.toArray(String[]::new));
        assertThat(code).as(error.toString()).isEqualTo(1);
        assertThat(folder.resolve("out")).doesNotExist();
        return error.toString();
    }
}
