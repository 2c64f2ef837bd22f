package org.asyndgan.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code ./asyndgan} with stand-ins for Maven and {@code uname}, which record a call and name a machine. */
class LauncherScriptTest {

    @TempDir
    Path clone;

    @BeforeEach
    void makeAClone() throws IOException {
        Files.copy(Path.of("../asyndgan"), clone.resolve("asyndgan"));
        Files.copy(
                Path.of("../infra/build"),
                Files.createDirectory(clone.resolve("infra")).resolve("build"));
        Files.createDirectories(clone.resolve("cli"));
        Files.createDirectories(clone.resolve("tools"));
        Files.createFile(clone.resolve("pom.xml"));
        program(clone.resolve("tools/sw_vers"), "echo 15.0");
        program(clone.resolve("mvnw"), "echo \"$@\" >\"$(dirname \"$0\")/asked\"; exit 1");
    }

    @ParameterizedTest(name = "{0} on {1} {2}")
    @CsvSource({
        "Linux,  x86_64,  '',                           none",
        "Linux,  x86_64,  --engine torch,               -Ptorch",
        "Linux,  x86_64,  --engine=torch --device=cuda, -Ptorch-gpu",
        "Linux,  x86_64,  --engine=nd4j --device=cuda,  -Pcuda",
        "Linux,  x86_64,  --device cuda,                -Ptorch-gpu",
        "Linux,  x86_64,  --device=cpu,                 none",
        "Linux,  x86_64,  --engine nd4j --device cuda,  -Pcuda",
        "Linux,  x86_64,  --device cuda --engine nd4j,  -Pcuda",
        "Darwin, x86_64,  '',                           none",
        "Darwin, arm64,   '',                           -Ptorch",
        "Linux,  aarch64, '',                           none",
    })
    void buildsWhatTheMachineRuns(String system, String machine, String options, String profile) throws Exception {
        run(system, machine, options);

        List<String> asked =
                List.of(Files.readString(clone.resolve("asked")).strip().split(" +"));
        assertThat(asked.stream()
                        .filter(word -> word.matches("-P(torch.*|cuda)"))
                        .findFirst()
                        .orElse("none"))
                .isEqualTo(profile);
    }

    @ParameterizedTest
    @CsvSource({
        "Linux,  aarch64, --engine torch --device cpu",
        "Linux,  aarch64, --engine nd4j --device cuda",
        "Darwin, arm64,   --engine torch --device cuda",
        "SunOS,  sparc,   --engine nd4j --device cpu",
    })
    void refusesWhatTheMachineHasNoBuildFor(String system, String machine, String options) throws Exception {
        assertThat(run(system, machine, options))
                .isEqualTo("There is no build of " + options + " for " + system + "-" + machine
                        + ". Use nd4j with cpu (Linux, macOS), torch with cpu (x86-64 Linux, Apple silicon) or either"
                        + " with cuda (x86-64 Linux).");
    }

    @ParameterizedTest
    @CsvSource({
        "MINGW64_NT-10.0, x86_64, '',     '',            wsl --install",
        "Darwin,          x86_64, 12.2,   '',            needs macOS 13",
        "Darwin,          arm64,  14.7.1, '',            add --engine nd4j",
        "Darwin,          arm64,  14.7.1, --engine nd4j, Building AsynDGAN",
    })
    void namesTheRemedyOnWindowsAndOnAnOldMac(String system, String machine, String macOs, String options, String said)
            throws Exception {
        program(clone.resolve("tools/sw_vers"), "echo " + macOs);

        assertThat(run(system, machine, options)).contains(said);
    }

    @Test
    void buildsOnceAndPutsTheLibrariesFirst() throws Exception {
        Path root = clone.toRealPath();
        Files.createDirectories(root.resolve("cli/src/main"));
        Files.createFile(root.resolve("cli/pom.xml"));
        program(root.resolve("mvnw"), """
                mkdir -p libs/base/target && touch libs/base/target/base.jar cli/target/cli-1.jar library.jar
                printf %s "$PWD/libs/base/target/base.jar:$PWD/library.jar" >cli/target/class-path
                echo Building AsynDGAN | tee -a builds""");
        var builder = new ProcessBuilder("bash", root.resolve("infra/build").toString(), "cli");

        for (int i = 0; i < 2; i++) {
            assertThat(builder.start().getInputStream())
                    .hasContent(root + "/cli/target/cli-1.jar:" + root + "/libs/base/target/base.jar:" + root
                            + "/library.jar");
        }

        assertThat(root.resolve("builds")).hasContent("Building AsynDGAN");
        assertThat(root.resolve("cli/target.lock")).doesNotExist();

        Files.createFile(root.resolve("libs/base/target.unfinished"));
        assertThat(builder.start().waitFor()).isZero();
        assertThat(root.resolve("builds"))
                .as("after an interrupted build")
                .content()
                .hasLineCount(2);
    }

    @ParameterizedTest
    @CsvSource({
        "[ERROR] Could not transfer artifact a: Connection reset,        Check the connection",
        "[ERROR] Could not transfer artifact a: No space left on device, the disk is full",
        "[ERROR] Could not transfer artifact a: PKIX path building,      does not trust",
        "javac: not found,                                               The build failed."
    })
    void showsTheProgressAndTheCauseOfAFailedBuild(String error, String advice) throws Exception {
        program(clone.resolve("mvnw"), "echo '[INFO] Download of a.jar: 1.0 MB'; echo '" + error + "'; exit 1");

        Process build = new ProcessBuilder("bash", clone.resolve("infra/build").toString(), "cli").start();

        assertThat(build.getErrorStream())
                .asString(StandardCharsets.UTF_8)
                .contains("\nDownload of a.jar: 1.0 MB", error, advice);
        assertThat(build.waitFor()).isOne();
    }

    @Test
    void refusesAFolderWithAColon() throws Exception {
        clone = Files.createDirectory(clone.toRealPath().resolve("10:00"));
        makeAClone();

        assertThat(run("Linux", "x86_64", ""))
                .isEqualTo("AsynDGAN cannot start from " + clone
                        + ", because Java splits its class path at colons; move it to a path without one.");
    }

    @Test
    void givesWorkersAPrivateHomeAndTheUsersOptions() throws Exception {
        Files.delete(clone.resolve("pom.xml"));
        Files.writeString(Files.createDirectory(clone.resolve("lib")).resolve("class-path"), "lib/a.jar");
        program(
                Files.createDirectory(clone.resolve("bin")).resolve("java"),
                "printf '%s\\n' 'full version \"25\"' \"$@\" $JDK_JAVA_OPTIONS");
        var builder = new ProcessBuilder("bash", clone.resolve("asyndgan").toString());
        builder.environment().put("JAVA_HOME", clone.toString());
        builder.environment().put("HOME", clone.resolve("missing").toString());
        builder.environment().put("TMPDIR", clone.toString());
        builder.environment().put("JDK_JAVA_OPTIONS", "-Xmx8g -agentlib:jdwp '-Dtwo=a b'");

        String output = new String(builder.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        Path home = clone.resolve("asyndgan-" + Files.getAttribute(clone, "unix:uid"));
        assertThat(Files.getPosixFilePermissions(home)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
        assertThat(output.lines())
                .contains("-Duser.home=" + home)
                .containsSequence("-Xmx8g", "-agentlib:jdwp", "-Dtwo=a b", "org.asyndgan.cli.Asyndgan");
    }

    @ParameterizedTest
    @CsvSource({
        "JDK_JAVA_OPTIONS,  -Xmx64m,                 Serial",
        "JDK_JAVA_OPTIONS,  -XX:+UseGCOverheadLimit, Serial",
        "JDK_JAVA_OPTIONS,  -XX:+UseG1GC,            G1",
        "JAVA_TOOL_OPTIONS, -XX:+UseParallelGC,      Parallel"
    })
    void startsJavaWithTheUsersCollector(String variable, String option, String collector) throws Exception {
        Files.delete(clone.resolve("pom.xml"));
        Files.writeString(Files.createDirectory(clone.resolve("lib")).resolve("class-path"), "lib/a.jar");
        var builder = new ProcessBuilder("bash", clone.resolve("asyndgan").toString()).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put(variable, option + " -Xlog:gc");

        assertThat(builder.start().getInputStream())
                .asString(StandardCharsets.UTF_8)
                .contains("Using " + collector);
    }

    @Test
    void tellsTheProgramByWhichRelativePathItWasCalled() throws Exception {
        Files.delete(clone.resolve("pom.xml"));
        Files.writeString(Files.createDirectory(clone.resolve("lib")).resolve("class-path"), "lib/a.jar");
        var builder = new ProcessBuilder("bash", "./asyndgan")
                .directory(clone.toFile())
                .redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("JDK_JAVA_OPTIONS", "-XshowSettings:properties");

        assertThat(builder.start().getInputStream())
                .asString(StandardCharsets.UTF_8)
                .contains("org.asyndgan.launcher = ./asyndgan");
    }

    /** The first line that {@code ./asyndgan --version} prints on such a machine. */
    private String run(String system, String machine, String options) throws Exception {
        Path tools = Files.createDirectories(clone.resolve("tools"));
        program(tools.resolve("uname"), "[ \"$1\" = -s ] && echo " + system + " || echo " + machine);
        var command = new ArrayList<>(List.of("bash", clone.resolve("asyndgan").toString(), "--version"));
        if (!options.isEmpty()) {
            command.addAll(List.of(options.split(" ")));
        }
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("PATH", tools + ":" + System.getenv("PATH"));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(1);
        return output.lines().findFirst().orElse("");
    }

    private static void program(Path file, String script) throws IOException {
        Files.writeString(file, "#!/bin/sh\n" + script + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }
}
