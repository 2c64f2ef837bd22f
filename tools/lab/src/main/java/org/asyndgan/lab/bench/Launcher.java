package org.asyndgan.lab.bench;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.runs.plan.RunFolder;

/**
 * Starts subcommands as child processes, with this process's Java runtime, class path and JVM options.
 *
 * <p>A child computes on one thread, so its results do not depend on the number of cores. It ignores Ctrl-C, which a
 * terminal sends to all processes at once: the parent stops its children in order.
 */
final class Launcher {

    private static final String MAIN = "org.asyndgan.cli.Asyndgan";
    private static final String IGNORE_SIGNALS = "trap '' INT HUP; exec \"$@\"";

    /**
     * Raises the C2 thresholds tenfold for long-running workers, so that C2 compiles the training loop but not start-up
     * code. Without C2, a step would take 25 % longer.
     */
    private static final List<String> COMPILE_LATE = List.of(
            "-XX:CICompilerCount=2",
            "-XX:Tier4InvocationThreshold=50000",
            "-XX:Tier4MinInvocationThreshold=6000",
            "-XX:Tier4CompileThreshold=150000",
            "-XX:Tier4BackEdgeThreshold=400000");

    private final RunFolder folder;
    private final List<String> javaOptions;

    /** Creates a launcher with extra JVM options, such as {@code -Xmx2g}, which override the defaults. */
    Launcher(RunFolder folder, List<String> javaOptions) {
        this.folder = folder;
        this.javaOptions = List.copyOf(javaOptions);
    }

    /**
     * Starts a child process.
     *
     * @param name the name of its log file
     * @param arguments the subcommand and its flags
     * @throws CodedException ADG-704 if the process cannot be started
     */
    WorkerProcess start(String name, List<String> arguments) {
        Path log = folder.log(name);
        ProcessBuilder builder = new ProcessBuilder(command(arguments))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));

        builder.redirectInput(Path.of("/dev/null").toFile());
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        builder.environment().remove("JDK_JAVA_OPTIONS"); // the child already inherits these options
        builder.environment().put("OMP_NUM_THREADS", "1");
        builder.environment().put("OMP_WAIT_POLICY", "PASSIVE");
        try {
            // In a resumed run, the log already contains the output of earlier processes.
            long before = Files.exists(log) ? Files.size(log) : 0;
            return new WorkerProcess(name, builder.start(), log, before);
        } catch (IOException e) {
            throw new CodedException(
                    ErrorCode.WORKER_FAILED,
                    "The " + name + " cannot be started: " + e
                            + ". The operating system may be out of memory or processes.",
                    e);
        }
    }

    private List<String> command(List<String> arguments) {
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", IGNORE_SIGNALS, "asyndgan"));
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        // A child computes on one thread, so use the serial collector and limit JIT compilation.
        command.addAll(List.of("-XX:+UseSerialGC", "-Djava.awt.headless=true"));
        command.addAll(COMPILE_LATE);
        command.addAll(inherited(ManagementFactory.getRuntimeMXBean().getInputArguments()));
        command.add("-Dlogback.configurationFile=org/asyndgan/lab/bench/logback-child.xml");
        command.addAll(javaOptions);
        keepLastCollector(command);
        command.add(MAIN);
        command.addAll(arguments);
        command.add("--exit-with-parent");
        return command;
    }

    /** A later option overrides an earlier one, except that Java refuses a second garbage collector. */
    private static void keepLastCollector(List<String> command) {
        List<String> collectors = command.stream()
                .filter(option -> option.matches("-XX:\\+Use(Serial|Parallel|G1|Z|Shenandoah)GC"))
                .toList();
        command.removeAll(collectors);
        command.add(collectors.getLast());
    }

    /** Returns the JVM options that a child inherits, omitting the agent and terminal options. */
    static List<String> inherited(List<String> options) {
        return options.stream()
                .filter(option -> option.matches("-[-DX].*"))
                .filter(option -> !option.startsWith("-Dorg.asyndgan.terminal="))
                .toList();
    }
}
