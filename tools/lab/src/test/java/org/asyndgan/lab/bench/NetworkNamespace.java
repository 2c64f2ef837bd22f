package org.asyndgan.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.asyndgan.localstack.ClassArchive;

/**
 * A Linux network namespace that stands for one organisation's machine. It has no name and no interface to the host, and it
 * disappears with its processes.
 */
final class NetworkNamespace implements AutoCloseable {

    private final Path folder;
    private final Process holder;
    private final Deque<Process> processes = new ArrayDeque<>();

    /** Creates a namespace whose processes run, and write their logs, in {@code folder}. */
    NetworkNamespace(Path folder) throws Exception {
        this.folder = Files.createDirectories(folder);
        holder = new ProcessBuilder("unshare", "--net", "sh", "-c", "ip link set lo up && echo up && exec cat").start();
        // Until this line has come, the holder may still be in the host's namespace.
        assertThat(holder.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("up");
        processes.push(holder);
    }

    static boolean isAvailable() throws InterruptedException {
        try {
            return new ProcessBuilder("unshare", "--net", "ip", "link", "add", "type", "veth")
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException e) {
            return false;
        }
    }

    /** Connects the two through 10.77.N.0/24, and makes this one the other's gateway to 10.77.0.0/24. */
    void connect(NetworkNamespace other, int n) throws Exception {
        ip("link add site" + n + " type veth peer name eth0 netns " + other.holder.pid());
        ip("address add 10.77." + n + ".1/24 dev site" + n);
        ip("link set site" + n + " up");
        other.ip("address add 10.77." + n + ".2/24 dev eth0");
        other.ip("link set eth0 up");
        // With a default route, each reverse lookup of Kafka's client would wait for a name server that never answers.
        other.ip("route add 10.77.0.0/24 via 10.77." + n + ".1");
    }

    void ip(String arguments) throws Exception {
        assertThat(start("ip", List.of("ip"), arguments).waitFor())
                .as(() -> log("ip"))
                .isZero();
    }

    /** Starts a class of the test's class path. Options before its name, and arguments, are separated by blanks. */
    Process java(String name, String main, String arguments) throws IOException {
        List<String> java = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
        java.addAll(List.of("-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Djava.awt.headless=true"));
        ClassArchive.ofWorkers().make();
        java.addAll(ClassArchive.ofWorkers().flags());
        return start(name, java, main + " " + arguments);
    }

    private Process start(String name, List<String> program, String arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("nsenter", "--net", "--target", Long.toString(holder.pid())));
        command.addAll(program);
        command.addAll(List.of(arguments.split(" ", -1)));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(name + ".log").toFile());
        builder.environment()
                .putAll(Map.of("CLASSPATH", ClassArchive.ofWorkers().classPath(), "OMP_NUM_THREADS", "1"));
        processes.push(builder.start());
        return processes.peek();
    }

    Path file(String name) {
        return folder.resolve(name);
    }

    String log(String name) {
        try {
            return Files.readString(file(name + ".log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        for (Process process : processes) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().onExit().join();
        }
    }
}
