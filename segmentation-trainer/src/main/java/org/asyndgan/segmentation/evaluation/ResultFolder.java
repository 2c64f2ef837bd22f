package org.asyndgan.segmentation.evaluation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.asyndgan.base.AtomicFile;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.PrivateFiles;
import org.asyndgan.base.format.Json;
import org.asyndgan.base.format.Migrations;
import org.asyndgan.runtime.checkpoint.TrainingIdentity;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationFeature;

/**
 * A folder of results. Each file is written atomically and is private to its owner, and the folder is created on the first write.
 *
 * <p>All methods throw {@link CodedException} ADG-624 if a file cannot be read or written.
 */
public record ResultFolder(Path path) {

    private static final ObjectMapper JSON =
            Json.MAPPER.rebuild().enable(SerializationFeature.INDENT_OUTPUT).build();
    private static final String SETTINGS = "settings.json";

    /**
     * Records the settings of a new folder, or compares them with those of an existing one.
     *
     * @throws CodedException ADG-623 if they differ
     */
    public void requireSettings(Map<String, String> now) {

        Map<String, Object> before = new TreeMap<>();
        Map<?, ?> saved = computeIfAbsent(SETTINGS, Map.class, () -> now);
        saved.forEach((name, value) -> before.put(name.toString(), value));

        String differences = String.join(
                ", ",
                TrainingIdentity.differences(
                        Migrations.settingsOfResults(path.resolve(SETTINGS), before), Map.copyOf(now)));
        if (!differences.isEmpty()) {
            throw new CodedException(
                    ErrorCode.OTHER_RESULTS,
                    "Folder " + path + " contains results with different settings: " + differences
                            + ". They would not be comparable; use the same options or another --out.");
        }
    }

    /** Creates the folder, and lets only its owner enter it. */
    public void createPrivate() {
        try {
            PrivateFiles.createFolder(path);
        } catch (IOException e) {
            throw new CodedException(
                    ErrorCode.RESULT_UNUSABLE,
                    "Folder " + path + " cannot be created: " + FileErrors.reason(e) + ". Choose another --out.",
                    e);
        }
    }

    public void writeJson(String file, Object value) {
        write(file, temporary -> Files.write(temporary, JSON.writeValueAsBytes(value)));
    }

    /** Writes a text file and returns its path. */
    public Path writeText(String file, String text) {
        write(file, temporary -> Files.writeString(temporary, text));
        return path.resolve(file);
    }

    /** Writes a file of any format, through a temporary one. */
    public void write(String file, AtomicFile.Writing writing) {
        try {
            PrivateFiles.createFolderIfMissing(path);
            PrivateFiles.write(path.resolve(file), writing);
        } catch (IOException e) {
            throw new CodedException(
                    ErrorCode.RESULT_UNUSABLE,
                    "File " + path.resolve(file) + " cannot be written: " + FileErrors.reason(e)
                            + ". Free space or fix the folder's permissions, and repeat the command.",
                    e);
        }
    }

    public <T> T computeIfAbsent(String file, Class<T> type, Supplier<T> work) {
        return find(file, type).orElseGet(() -> {
            T result = work.get();
            writeJson(file, result);
            return result;
        });
    }

    private <T> Optional<T> find(String name, Class<T> type) {
        Path file = path.resolve(name);
        try {
            return Files.exists(file) ? Optional.of(JSON.readValue(file.toFile(), type)) : Optional.empty();
        } catch (JacksonException e) {
            throw new CodedException(
                    ErrorCode.RESULT_UNUSABLE,
                    "File " + file + " cannot be read: "
                            + e.getMessage().lines().findFirst().orElse("")
                            + (name.equals(SETTINGS)
                                    ? ". Restore it, or choose another --out."
                                    : ". Delete it to recompute it."),
                    e);
        }
    }
}
