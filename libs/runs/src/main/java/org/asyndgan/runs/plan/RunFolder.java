package org.asyndgan.runs.plan;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.FolderTree;
import org.asyndgan.base.LockFile;
import org.asyndgan.base.PrivateFiles;
import org.asyndgan.base.format.Json;
import org.asyndgan.base.format.Migrations;
import org.asyndgan.base.format.StoredFormat;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.segmentation.algorithm.DatasetValidation;
import org.asyndgan.segmentation.algorithm.RoundResult;
import org.asyndgan.segmentation.worker.SegmentationTrainer;
import org.asyndgan.unet.ModelFiles;
import tools.jackson.core.JacksonException;

/**
 * The folder of a run on this machine: settings, data, the broker's log, the workers' state and logs, and the report.
 * Methods that write throw {@link CodedException} ADG-624 on failure.
 *
 * @param path an absolute path
 */
public record RunFolder(Path path) {

    private static final String LOCAL = "local.json";
    private static final String THREADS = "threads";

    /** Marks a folder created by this class. A non-empty folder without the marker is never replaced. */
    private static final String MARKER = ".asyndgan-run";

    /** The files and subfolders that may exist before the generator's first step. */
    private static final Set<String> BEFORE_FIRST_STEP = Set.of(
            "data",
            "data.part",
            "broker",
            "registry",
            "state",
            "results",
            "baselines",
            "logs",
            "run.json",
            LOCAL,
            THREADS,
            MARKER);

    /**
     * Takes the exclusive right to create, replace or resume a run's folder.
     *
     * @throws CodedException ADG-702 if another command holds it, ADG-624 if the folder is unusable
     */
    public static LockFile lock(Path runs, String name) {
        RunFolder folder = at(runs, name);
        try {
            Files.createDirectories(runs);
            return LockFile.tryExclusive(runs.resolve("." + name + ".lock"))
                    .orElseThrow(() -> new CodedException(
                            ErrorCode.RUN_EXISTS,
                            "Run " + name + " in " + runs + " is in use by another command. Wait for it, stop it, or"
                                    + " choose another name with --run."));
        } catch (IOException e) {
            throw folder.notWritable(e);
        }
    }

    /**
     * Creates the folder of a new run, replacing a run that failed before its first step. A run that is still starting
     * looks the same, so hold its {@link #lock} if other commands may use the name.
     *
     * @throws CodedException ADG-702 if the run already exists
     */
    public static RunFolder create(Path runs, String name) {
        RunFolder folder = at(runs, name);
        try {
            if (folder.isLeftOver()) {
                FolderTree.remove(folder.path);
            }
            Files.createDirectories(folder.path.getParent());
            PrivateFiles.createFolder(Files.createDirectory(folder.path));
            Files.createFile(folder.path.resolve(MARKER));
            Files.createDirectory(folder.path.resolve("logs"));
            return folder;
        } catch (FileAlreadyExistsException e) {
            throw new CodedException(
                    ErrorCode.RUN_EXISTS,
                    "Run " + name + " already exists in " + folder.path + ". Start a new one with --run "
                            + freeName(runs, name) + ", or resume it with --resume and unchanged settings.",
                    e);
        } catch (IOException e) {
            throw folder.notWritable(e);
        }
    }

    /** Returns the folder for a name without creating it, or fails with ADG-624 if no run can be kept there. */
    static RunFolder at(Path runs, String name) {
        RunFolder folder = new RunFolder(runs.toAbsolutePath().normalize().resolve(name));
        if (Files.exists(runs) && !Files.isDirectory(runs)) {
            throw new CodedException(
                    ErrorCode.RESULT_UNUSABLE, "The runs folder " + runs + " is a file. Pass a folder to --runs.");
        }
        if (folder.path.toString().contains(",")) {
            throw new CodedException(
                    ErrorCode.RESULT_UNUSABLE,
                    "Kafka cannot keep its log in " + folder.path
                            + " because the path contains a comma. Choose another with --runs.");
        }
        return folder;
    }

    /** Opens the folder of an existing run, or fails with ADG-130. */
    public static RunFolder existing(Path runs, String name) {
        RunFolder folder = new RunFolder(runs.toAbsolutePath().normalize().resolve(name));
        if (Files.exists(folder.path.resolve(MARKER)) && Files.notExists(folder.settings())) {
            throw new CodedException(
                    ErrorCode.NO_SUCH_RUN,
                    "Run " + name + " has no settings, because it has not got beyond reading its images. If it was"
                            + " stopped, repeat its first command, without --resume.");
        }
        if (!Files.isRegularFile(folder.settings())) {
            throw new CodedException(
                    ErrorCode.NO_SUCH_RUN,
                    "There is no run " + name + " in " + runs + ": no file " + folder.settings()
                            + ". Specify a run created by demo or train, or set its parent folder with --runs.");
        }
        return folder;
    }

    /** Returns an unused name: the stem itself, or the stem with the first free number appended. */
    public static String freeName(Path runs, String stem) {
        String name = stem;
        for (int number = 2; Files.exists(runs.resolve(name)); number++) {
            name = stem + "-" + number;
        }
        return name;
    }

    /** Returns the latest existing name that {@link #freeName} generated from the stem, or else the stem itself. */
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
        keep(local);
        write("run.json", run.toJson());
    }

    private void keep(LocalSettings local) {
        write(LOCAL, StoredFormat.stated(Json.MAPPER.valueToTree(local)).toPrettyString());
    }

    /** Reads {@code run.json}, or fails with ADG-130. */
    public RunSettings run() {
        try {
            return RunSettings.fromStoredJson(settings(), Files.readString(settings()));
        } catch (IOException | IllegalArgumentException e) {
            throw unreadable(settings(), e);
        }
    }

    /** Reads {@code local.json}, or fails with ADG-130. */
    public LocalSettings local() {
        Path file = path.resolve(LOCAL);
        try {
            return Json.MAPPER.treeToValue(
                    Migrations.unchanged(file, Json.MAPPER.readTree(Files.readAllBytes(file))), LocalSettings.class);
        } catch (IOException | JacksonException e) {
            throw unreadable(file, e);
        }
    }

    void keepThreads(int threads) {
        write(THREADS, threads + "\n");
    }

    /** Reads the run's latest {@link ComputeThreads}, if it has chosen any, or fails with ADG-130. */
    public Optional<Integer> threads() {
        Path file = path.resolve(THREADS);
        try {
            return Files.exists(file)
                    ? Optional.of(Integer.valueOf(Files.readString(file).strip()))
                    : Optional.empty();
        } catch (IOException | NumberFormatException e) {
            throw unreadable(file, e);
        }
    }

    /** Fails with ADG-702, naming the first setting that differs from the saved settings. */
    public void requireUnchanged(RunSettings run, LocalSettings local) {
        requireEqual(run().values(), run.values());
        requireEqual(local().values(), local.values());
    }

    /**
     * Makes the run use its files at the given settings' path, if that is a new one.
     *
     * @throws CodedException ADG-711 if they are not there
     */
    public void followData(LocalSettings local) {
        if (!local.data().equals(local().data())) {
            try {
                new RunData(data()).follow(Path.of(local.data()));
            } catch (IOException e) {
                throw new CodedException(
                        ErrorCode.RUN_DATA_CHANGED,
                        "The run cannot follow its data to " + local.data() + ": " + FileErrors.reason(e)
                                + ". Mend that, and repeat the command.",
                        e);
            }
            keep(local);
        }
    }

    /** Returns a warning if the user's data folder is no longer what the run began with. */
    public Optional<String> dataChanges() {
        String original = local().data();
        List<String> changes = new RunData(data()).changes(Path.of(original));
        return changes.isEmpty()
                ? Optional.empty()
                : Optional.of("Warning: " + original + " has changed since the run began. " + String.join(" ", changes)
                        + " Only a new run will use the folder as it is now.");
    }

    private void requireEqual(Map<String, Object> saved, Map<String, Object> requested) {
        for (String setting : Stream.concat(saved.keySet().stream(), requested.keySet().stream())
                .toList()) {
            if (!Objects.equals(saved.get(setting), requested.get(setting))) {
                String name = run().name();
                throw new CodedException(
                        ErrorCode.RUN_EXISTS,
                        "Run " + name + " was started with " + setting + " " + saved.getOrDefault(setting, "unset")
                                + ", not " + requested.getOrDefault(setting, "unset") + ", and its settings are fixed."
                                + " Start a new one with --run " + freeName(path.getParent(), name) + " and without"
                                + " --resume.");
            }
        }
    }

    /** Removes the folder of a run that was rejected before it started. */
    public void discard() {
        FolderTree.discard(path);
    }

    /** Records that the generator took its first step, after which a new run never replaces this folder. */
    public void markBegun() {
        write("begun", "");
    }

    public Path settings() {
        return path.resolve("run.json");
    }

    /** Returns the path of the report. It is written last, so its presence marks a finished run. */
    public Path report() {
        return path.resolve("report.html");
    }

    /** The folder that exists only if the data set has copies of real images. */
    public Path copies() {
        return path.resolve("copies");
    }

    /** The folder passed to every worker as {@code --state}. */
    public Path state() {
        return path.resolve("state");
    }

    /** The state folder of a role: {@code generator}, {@code site-NAME} or {@code segmenter}. */
    public Path stateOf(String role) {
        return state().resolve(run().name()).resolve(role);
    }

    /**
     * Finds a file that a role has written, given the file itself, a folder that holds it, or the folder of a run.
     *
     * @return a path that does not exist if the file is in none of these places
     */
    public static Path find(Path given, String role, String name) {
        if (!Files.isDirectory(given)) {
            return given;
        }
        RunFolder run = new RunFolder(given.toAbsolutePath().normalize());
        return Stream.of(
                        given.resolve(name),
                        given.resolve(role).resolve(name),
                        given.resolve("results").resolve(name))
                .filter(Files::exists)
                .findFirst()
                .orElseGet(() -> (Files.exists(run.settings()) ? run.stateOf(role) : given).resolve(name));
    }

    /** Finds the final model as {@link #find} does, or else the only U-Net. Only {@link ModelFiles#kindOf} tells which it is. */
    public static Path findModel(Path given) {
        Path model = find(given, SegmentationTrainer.NAME, ModelFiles.FINAL);
        return Files.exists(model) ? model : find(given, SegmentationTrainer.NAME, ModelFiles.NETWORK);
    }

    /** The folder in which the generator keeps this run's results. Unlike {@link #state}, it must not be deleted. */
    public Path results() {
        return path.resolve("results").resolve(run().name());
    }

    /** Finds one of the generator's results, given the file itself, a folder that holds it, or the folder of a run. */
    public static Path findResult(Path given, String name) {
        if (!Files.isDirectory(given)) {
            return given;
        }
        RunFolder run = new RunFolder(given.toAbsolutePath().normalize());
        return (Files.exists(run.settings()) ? run.results() : given).resolve(name);
    }

    /** The local run whose {@link #results} hold this file, if there is one. */
    public static Optional<RunFolder> ofResult(Path result) {
        return Optional.of(new RunFolder(
                        result.toAbsolutePath().resolve("../../..").normalize()))
                .filter(folder -> Files.exists(folder.settings()));
    }

    /** The sites' verdict on the run of {@link #ofResult}; empty if there is no such run, or no verdict. */
    public static Optional<DatasetValidation> verdictBeside(Path result) {
        return ofResult(result)
                .map(folder -> folder.stateOf(SegmentationTrainer.NAME).resolve(SegmentationTrainer.ROUNDS_FILE))
                .filter(Files::exists)
                .map(file -> RoundResult.read(file).validation());
    }

    /** The frozen cases of the run, with one folder per site. */
    public Path data() {
        return path.resolve("data");
    }

    /** Returns the log file of a child process's role, or of this process if the role is {@code command}. */
    public Path log(String role) {
        return path.resolve("logs").resolve(role + ".log");
    }

    /** Writes a file in this folder atomically. It is private, because a report shows real images. */
    public void write(String name, String text) {
        try {
            PrivateFiles.write(path.resolve(name), file -> Files.writeString(file, text));
        } catch (IOException e) {
            throw notWritable(e);
        }
    }

    CodedException notWritable(IOException cause) {
        return new CodedException(
                ErrorCode.RESULT_UNUSABLE,
                "The folder " + path + " cannot be written: " + FileErrors.reason(cause)
                        + ". Free space or fix its permissions, then start again.",
                cause);
    }

    private static CodedException unreadable(Path file, Exception cause) {
        boolean isDamage = cause instanceof JacksonException || cause instanceof IllegalArgumentException;
        return new CodedException(
                ErrorCode.NO_SUCH_RUN,
                file + " cannot be read: " + (isDamage ? "it is cut off or damaged" : FileErrors.reason(cause))
                        + ". Restore it, or start a new run.",
                cause);
    }

    private boolean isLeftOver() throws IOException {
        if (!Files.isDirectory(path) || isInUse()) {
            return false;
        }
        Set<String> expected = Files.exists(path.resolve(MARKER)) ? BEFORE_FIRST_STEP : Set.of();
        try (Stream<Path> entries = Files.list(path)) {
            return entries.allMatch(
                    entry -> expected.contains(entry.getFileName().toString()));
        }
    }

    private boolean isInUse() throws IOException {
        Path lock = path.resolve("broker").resolve("in-use.lock");
        if (!Files.exists(lock)) {
            return false;
        }
        Optional<LockFile> probe = LockFile.tryExclusive(lock);
        probe.ifPresent(LockFile::close);
        return probe.isEmpty();
    }

    /** Whether {@link #markBegun} was called. */
    public boolean hasBegun() {
        return Files.exists(path.resolve("begun"));
    }
}
