package org.asyndgan.command.plan;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.asyndgan.base.AtomicFile;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.FolderTree;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.transport.log.LinkSettings;

/**
 * The folder of a run on this machine: settings, data, the broker's log, the workers' state and logs, and the report.
 * Methods that write throw {@link CodedException} ADG-703 if they cannot.
 *
 * @param path absolute
 */
public record RunFolder(Path path) {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String LOCAL = "local.json";

    /** Marks a folder that this class made. No other folder with contents is ever replaced. */
    private static final String MARKER = ".asyndgan-run";

    /** All that the folder can hold before the generator's first step. */
    private static final Set<String> BEFORE_FIRST_STEP =
            Set.of("slices", "data", "data.new", "broker", "registry", "state", "logs", "run.json", LOCAL, MARKER);

    /**
     * Makes the folder of a new run. It replaces a run that failed before its first step.
     *
     * @throws CodedException ADG-702 if there is such a run already
     */
    public static RunFolder create(Path runs, String name) {
        RunFolder folder = new RunFolder(runs.toAbsolutePath().normalize().resolve(name));
        if (Files.exists(runs) && !Files.isDirectory(runs)) {
            throw new CodedException(
                    ErrorCode.RUN_FOLDER_NOT_WRITTEN,
                    "The place for runs, " + runs + ", is a file. Name a folder with --runs.");
        }
        if (folder.path.toString().contains(",")) {
            throw new CodedException(
                    ErrorCode.RUN_FOLDER_NOT_WRITTEN,
                    "Kafka cannot keep its log in " + folder.path
                            + ", a path with a comma. Choose another with --runs.");
        }
        try {
            if (folder.isLeftOver()) {
                FolderTree.remove(folder.path);
            }
            Files.createDirectories(folder.path.getParent());
            Files.createDirectory(folder.path);
            Files.createFile(folder.path.resolve(MARKER));
            Files.createDirectory(folder.path.resolve("logs"));
            return folder;
        } catch (FileAlreadyExistsException e) {
            throw new CodedException(
                    ErrorCode.RUN_EXISTS,
                    "There is a run " + name + " already, in " + folder.path + ". Begin a new one with --run "
                            + freeName(runs, name) + ", or continue it with --resume and unchanged settings.",
                    e);
        } catch (IOException e) {
            throw folder.notWritable(e);
        }
    }

    /** @throws CodedException ADG-322 if there is no such run */
    public static RunFolder existing(Path runs, String name) {
        RunFolder folder = new RunFolder(runs.toAbsolutePath().normalize().resolve(name));
        if (!Files.isRegularFile(folder.settings())) {
            throw new CodedException(
                    ErrorCode.RUN_FOLDER_MISSING,
                    "There is no run " + name + " in " + runs + ": no file " + folder.settings()
                            + ". Name a run that demo or train has made there, or say with --runs where it is.");
        }
        return folder;
    }

    /** A name that is not taken yet: the stem itself, or the stem with the first free number. */
    public static String freeName(Path runs, String stem) {
        String name = stem;
        for (int number = 2; Files.exists(runs.resolve(name)); number++) {
            name = stem + "-" + number;
        }
        return name;
    }

    /** The last of the names that {@link #freeName} has given; the stem itself if it has given none. */
    public static String latestName(Path runs, String stem) {
        String name = stem;
        for (int number = 2; Files.exists(runs.resolve(stem + "-" + number)); number++) {
            name = stem + "-" + number;
        }
        return name;
    }

    /** The addresses of the broker and registry of a local run. */
    public static LinkSettings link(LocalStack stack) {
        return LinkSettings.plain(
                stack.broker().bootstrapServers(), stack.registry().url());
    }

    /** Writes the settings of a new run. */
    public void keep(RunSettings run, LocalSettings local) {
        write(LOCAL, JSON.valueToTree(local).toPrettyString());
        write("run.json", run.toJson());
    }

    /** @throws CodedException ADG-322 if {@code run.json} cannot be read */
    public RunSettings run() {
        try {
            return RunSettings.fromJson(Files.readString(settings()));
        } catch (IOException | IllegalArgumentException e) {
            throw unreadable(settings(), e);
        }
    }

    /** @throws CodedException ADG-322 if {@code local.json} cannot be read */
    public LocalSettings local() {
        try {
            return JSON.readValue(path.resolve(LOCAL).toFile(), LocalSettings.class);
        } catch (IOException e) {
            throw unreadable(path.resolve(LOCAL), e);
        }
    }

    /** @throws CodedException ADG-709 naming the first setting that differs from those that were kept */
    public void requireUnchanged(RunSettings run, LocalSettings local) {
        requireEqual(run().values(), run.values());
        requireEqual(local().values(), local.values());
    }

    private void requireEqual(Map<String, Object> kept, Map<String, Object> asked) {
        for (String setting :
                Stream.concat(kept.keySet().stream(), asked.keySet().stream()).toList()) {
            if (!Objects.equals(kept.get(setting), asked.get(setting))) {
                String name = run().name();
                throw new CodedException(
                        ErrorCode.RUN_SETTINGS_CHANGED,
                        "Run " + name + " was begun with " + setting + " " + kept.getOrDefault(setting, "unset")
                                + ", not " + asked.getOrDefault(setting, "unset") + ", and a run never changes. Begin"
                                + " a new one with --run " + freeName(path.getParent(), name) + " and without --resume;"
                                + " --initial-weights takes over an exported generator.");
            }
        }
    }

    /** Removes the folder of a run that was refused before it started. */
    public void discard() {
        try {
            FolderTree.remove(path);
        } catch (IOException e) {
            // The next run of this name replaces it.
        }
    }

    /** Notes the generator's first step; from now on no new run replaces the folder. */
    public void markBegun() {
        write("begun", "");
    }

    public Path settings() {
        return path.resolve("run.json");
    }

    /** The file that is written last: a run that has it is over. */
    public Path report() {
        return path.resolve("report.html");
    }

    /** What all workers are given as {@code --state}. */
    public Path state() {
        return path.resolve("state");
    }

    /** @param role {@code generator}, {@code site-NAME} or {@code segmenter} */
    public Path stateOf(String role) {
        return state().resolve(run().name()).resolve(role);
    }

    public Path data() {
        return path.resolve("data");
    }

    /** @param role of a child process, or {@code command} */
    public Path log(String role) {
        return path.resolve("logs").resolve(role + ".log");
    }

    /** Where volumes are cut before their slices are kept. */
    Path slices() {
        return path.resolve("slices");
    }

    /** Writes a file of the folder whole or not at all. */
    public void write(String name, String text) {
        try {
            AtomicFile.write(path.resolve(name), file -> Files.writeString(file, text));
        } catch (IOException e) {
            throw notWritable(e);
        }
    }

    CodedException notWritable(IOException cause) {
        return new CodedException(
                ErrorCode.RUN_FOLDER_NOT_WRITTEN,
                "The folder " + path + " cannot be written: " + FileErrors.reason(cause)
                        + ". Free space or fix its permissions, then start again.",
                cause);
    }

    private static CodedException unreadable(Path file, Exception cause) {
        return new CodedException(
                ErrorCode.RUN_FOLDER_MISSING,
                file + " cannot be read: " + cause.getMessage() + ". Restore it, or begin a new run.",
                cause);
    }

    private boolean isLeftOver() throws IOException {
        if (!Files.isDirectory(path) || isInUse()) {
            return false;
        }
        Set<String> own = Files.exists(path.resolve(MARKER)) ? BEFORE_FIRST_STEP : Set.of();
        try (Stream<Path> entries = Files.list(path)) {
            return entries.allMatch(entry -> own.contains(entry.getFileName().toString()));
        }
    }

    private boolean isInUse() throws IOException {
        Path lock = path.resolve("broker").resolve("in-use.lock");
        if (!Files.exists(lock)) {
            return false;
        }
        try (FileChannel file = FileChannel.open(lock, StandardOpenOption.WRITE)) {
            return file.tryLock() == null;
        } catch (OverlappingFileLockException e) {
            return true;
        }
    }
}
