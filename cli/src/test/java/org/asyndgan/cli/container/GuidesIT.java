package org.asyndgan.cli.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.asyndgan.cli.Asyndgan;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs every {@code sh} block of docs/deploy.md and docs/hospital.md, with only addresses and sizes replaced.
 *
 * <p>The centre is this machine, with the Compose file that it provisions. The hospital mercy is a container that
 * reaches the centre over the network, with stand-ins for systemd and the archive (infra/stand-in/hospital). The second
 * hospital is a plain process.
 */
@Tag("long")
@Tag("container")
@Tag("deployment")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class GuidesIT {

    private static final Duration PATIENCE = Duration.ofMinutes(6);
    private static final Path IMAGES = Images.ROOT.resolve("samples/nuclei/fluorescence-b");
    private static final String SMALL_RUN =
            "--steps 12 --mode sync --image-size 32 --draft-unchecked --draft-site-steps 3"
                    + " --generator-samples 20 --segmentation-steps 2";

    private static final String ALLOW_SMALL_RUN = " --allow draft.unchecked=true";

    /** The servers do not run long enough to gain from the optimising compiler. */
    private static final String QUICK_START = """
            services:
              broker:
                environment: &quick
                  JAVA_TOOL_OPTIONS: "-XX:TieredStopAtLevel=1"
              registry:
                environment: *quick
            """;

    @TempDir
    Path folder;

    private final String project = "guides" + ProcessHandle.current().pid();
    private final String hospital = project + "-mercy";
    private final Map<String, String> replacements = new HashMap<>();
    private final List<Command> started = new ArrayList<>();
    private Deque<String> centreGuide;
    private Deque<String> hospitalGuide;

    @BeforeEach
    void prepareMachines() throws Exception {
        boolean hasPlugin = start("docker compose version").succeeds();
        boolean isAvailable = System.getProperty("os.name").equals("Linux")
                && start("docker info").succeeds()
                && (hasPlugin || start("docker-compose version").succeeds());
        if (!isAvailable) {
            System.out.println("SKIPPED: the guides' commands, because they need Linux with Docker and Compose");
        }
        assumeTrue(isAvailable);
        Images.buildWorker();
        centreGuide = new ArrayDeque<>(Guide.read("deploy.md").commands());
        hospitalGuide = new ArrayDeque<>(Guide.read("hospital.md").commands());

        try (var sites = new ServerSocket(0);
                var admin = new ServerSocket(0);
                var proxy = new ServerSocket(0)) {
            Map.of(":9093 ", sites, ":9094 ", admin, ":8443", proxy)
                    .forEach((port, free) -> replacements.put(port, ":" + free.getLocalPort() + " "));
        }
        replacements.put("docker compose", hasPlugin ? "docker compose" : "docker-compose");
        replacements.put("--preset default", SMALL_RUN);
        replacements.put("/data/st-mary", "'" + IMAGES + "'");
        replacements.put(
                "./asyndgan", "\"$JAVA\" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC " + Asyndgan.class.getName());
        run("docker run --detach --init --name " + hospital + " --user root --workdir /home/alice --entrypoint sleep"
                + " --env 'JDK_JAVA_OPTIONS=-XX:TieredStopAtLevel=1 -Dorg.asyndgan.machine-code=/app/code'"
                + " --env OMP_NUM_THREADS=1 --volume '" + Images.ROOT + ":/repository:ro' " + Images.WORKER + " 1200");
        atHospital("sudo /repository/infra/stand-in/hospital/prepare").output();
        // Asks the container, because the network lists no gateway after Docker's first start on a machine.
        String gateway = run("docker inspect --format '{{.NetworkSettings.Networks.bridge.Gateway}}' " + hospital);
        replacements.put("kafka.example.org", gateway.strip());
    }

    @AfterEach
    void removeMachines() throws Exception {
        for (Command command : started) {
            command.process().destroyForcibly().waitFor();
        }
        if (centreGuide != null) {
            start("docker rm --force --volumes " + hospital).succeeds();
            start("docker compose --project-directory federation down --volumes --timeout 1")
                    .succeeds();
        }
    }

    @Test
    void aCentreAndAHospitalThatFollowTheirGuidesGetADataSetAndMasks() throws Exception {
        run(next(centreGuide, "provision --out"));
        Files.writeString(folder.resolve("federation/compose.override.yml"), QUICK_START);
        run(next(centreGuide, "up --detach"));
        assertThat(run(next(centreGuide, "logs"))).contains("Federation asyndgan is ready for runs");
        send("federation/kits/mercy", "/home/alice/mercy");

        atHospital(next(hospitalGuide, "tar")).output();
        atHospital(next(hospitalGuide, "--profile")).output();
        run("docker cp " + hospital + ":/home/alice/mercy.json .");
        run("cp mercy.json st-mary.json");
        run(next(centreGuide, "plan"));
        send("pilot.json", "/home/alice/pilot.json");
        assertThat(atHospital(next(hospitalGuide, "--dry-run") + ALLOW_SMALL_RUN)
                        .output())
                .contains("within the site's policy");
        assertThat(atHospital("cat review/run.json").output()).containsPattern("\"name\" *: \"pilot\"");
        String secret = atHospital("cat state/site-mercy.secret").output();
        atHospital(next(hospitalGuide, "install-site") + ALLOW_SMALL_RUN).output();
        assertThat(atHospital("sudo cat /var/lib/asyndgan/site-mercy.secret").output())
                .as("the secret behind the reviewed masks")
                .isEqualTo(secret);

        start("./asyndgan site --kit federation/kits/st-mary --data /data/st-mary --approval automatic --state st-mary"
                + ALLOW_SMALL_RUN);
        Command generator = start(next(centreGuide, "asyndgan generator"));
        Awaitility.await()
                .atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> !generator.process().isAlive()
                        || generator.log().contains("site=mercy state=awaiting approval"));
        assertThat(generator.log()).contains("site=mercy state=awaiting approval");
        approve(next(hospitalGuide, "runs approve"));
        assertThat(generator.output()).contains("Finished step=12");

        run(next(centreGuide, "segment "));
        run(next(centreGuide, "dataset"));
        assertThat(folder.resolve("synthetic/README.md")).content().contains("2 sites");
        assertThat(folder.resolve("state/pilot/segmenter/rounds.json")).exists();
        send("synthetic", "/data/synthetic");
        atHospital("chmod -R a+rX /data/synthetic").output();
        assertThat(atHospital(next(hospitalGuide, "evaluate")).output()).contains("report.html");
        atHospital(next(hospitalGuide, "segment --predict")).output();
        assertThat(atHospital("sudo ls /var/lib/asyndgan/masks").output()).contains(".png");
        assertThat(centreGuide).as("commands that were not run").isEmpty();
        assertThat(hospitalGuide).as("commands that were not run").isEmpty();
    }

    /** Answers the question as a person would, after an attempt without looking. */
    private void approve(String line) throws Exception {
        Command blind = atHospital(line);
        blind.answer("yes");
        assertThat(blind.succeeds()).isFalse();
        assertThat(blind.log()).contains("site mercy would publish", "ADG-437");

        Matcher code = Pattern.compile("type (\\w+) and press Enter").matcher(blind.log());
        assertThat(code.find()).isTrue();
        Command approval = atHospital(line);
        approval.answer(code.group(1));
        assertThat(approval.output()).contains("Run pilot is approved.");
    }

    private static String next(Deque<String> guide, String expected) {
        assertThat(guide.peek()).contains(expected);
        return guide.remove();
    }

    private void send(String file, String target) throws Exception {
        run("docker cp " + file + " " + hospital + ":" + target);
        atHospital("sudo chown -R alice: " + target).output();
    }

    /** Starts a command as alice in her home folder, or as root there if it begins with sudo. */
    private Command atHospital(String line) throws IOException {
        String user = line.startsWith("sudo ") ? "root" : "alice";
        return start(List.of(
                "docker", "exec", "-i", "--user", user, hospital, "bash", "-c", line.replaceFirst("^sudo ", "")));
    }

    private String run(String line) throws Exception {
        return start(line).output();
    }

    /** Starts a command at the centre. */
    private Command start(String line) throws IOException {
        String replaced = line;
        for (var replacement : replacements.entrySet()) {
            replaced = replaced.replace(replacement.getKey(), replacement.getValue());
        }
        return start(List.of("bash", "-c", "exec " + replaced));
    }

    private Command start(List<String> words) throws IOException {
        Path log = folder.resolve("command-" + started.size() + ".log");
        ProcessBuilder builder = new ProcessBuilder(words)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment()
                .putAll(Map.of(
                        "JAVA",
                        System.getProperty("java.home") + "/bin/java",
                        "CLASSPATH",
                        System.getProperty("java.class.path"),
                        "COMPOSE_PROJECT_NAME",
                        project,
                        "OMP_NUM_THREADS",
                        "1"));
        Command command = new Command(words.getLast(), builder.start(), log);
        started.add(command);
        return command;
    }

    private record Command(String line, Process process, Path file) {

        void answer(String text) throws IOException {
            try (var input = process.getOutputStream()) {
                input.write((text + "\n").getBytes(StandardCharsets.UTF_8));
            }
        }

        boolean succeeds() throws InterruptedException {
            return process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS) && process.exitValue() == 0;
        }

        /** Waits for the command to succeed, and returns what it printed. */
        String output() throws IOException, InterruptedException {
            boolean hasSucceeded = succeeds();
            assertThat(hasSucceeded).as("%s%n%s", line, log()).isTrue();
            return log();
        }

        String log() throws IOException {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        }
    }
}
