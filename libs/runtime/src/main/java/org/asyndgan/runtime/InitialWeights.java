package org.asyndgan.runtime;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.nn.network.Parameters;
import org.asyndgan.nn.network.StateDictionary;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.runtime.checkpoint.SnapshotFolder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pretrained weights from a safetensors file, used instead of random initialization.
 *
 * <p>On its first start, a worker copies them to its state folder and then always uses the copy. Restarts and replays
 * therefore start from the same weights, even if the original file changes.
 */
public final class InitialWeights {

    private static final Logger LOG = LoggerFactory.getLogger(InitialWeights.class);
    private static final String COPY = "initial.safetensors";

    private final Path state;
    private final String setting;
    private final Optional<Path> given;
    private final boolean writesCopy;

    private InitialWeights(Path state, String setting, String file, boolean writesCopy) {
        this.state = state;
        this.setting = setting;
        this.given = Optional.ofNullable(file).filter(name -> !name.isBlank()).map(Path::of);
        this.writesCopy = writesCopy;
    }

    /**
     * Returns the initial weights of a worker.
     *
     * @param setting name of the setting that specifies the file, for error messages
     * @param file null or blank if the setting is not set
     */
    public static InitialWeights keptIn(Path state, String setting, String file) {
        return new InitialWeights(state, setting, file, true);
    }

    /** Returns the initial weights as {@link #keptIn} does, but never writes a copy. Used for replays. */
    public static InitialWeights lookedUpIn(Path state, String setting, String file) {
        return new InitialWeights(state, setting, file, false);
    }

    /** Throws a {@link CodedException} ADG-616 unless the file holds finite weights. */
    public static void requireReadable(String setting, Path file) {
        read(file, setting + " names " + file);
    }

    /**
     * Loads the weights into a network, from the copy if it exists and otherwise from the file.
     *
     * @param shapeSettings names of the settings that determine the network's shape, for error messages
     * @return the hexadecimal checksum of the weights; empty if there is neither a copy nor a file
     * @throws CodedException ADG-616 if the file is unreadable or not finite, ADG-617 if it belongs to another
     *     network, ADG-618 if training has already started without it, ADG-511 if the copy cannot be written
     */
    public Optional<String> assignTo(Parameters parameters, String shapeSettings) {
        Path copy = state.resolve(COPY);
        boolean hasCopy = Files.exists(copy);
        if (!hasCopy && given.isEmpty()) {
            return Optional.empty();
        }
        Path file = hasCopy ? copy : given.get();
        String subject = (hasCopy ? "Training started from " : setting + " names ") + file;
        NetworkFile weights = read(file, subject);
        try {
            StateDictionary.assign(parameters, weights.tensorsWithoutDraft());
        } catch (IllegalArgumentException e) {
            throw new CodedException(
                    ErrorCode.INITIAL_WEIGHTS_MISMATCH,
                    subject + ", which does not match the network. " + e.getMessage() + ". Set " + shapeSettings
                            + " to the values these weights were trained with, or use another file"
                            + (weights.run().isEmpty() ? "." : "; this one has " + weights.networkSettings() + "."),
                    e);
        }
        if (hasCopy) {
            given.ifPresent(named -> warnIfOther(named, weights));
        } else if (writesCopy) {
            keep(weights, subject);
        }
        String checksum = Long.toHexString(parameters.checksum());
        LOG.info("Initial weights file={} checksum={}", file, checksum);
        return Optional.of(checksum);
    }

    /** Returns the weights that {@link #assignTo} loads; empty if there is no copy and no file. */
    public Optional<NetworkFile> file() {
        return Optional.of(state.resolve(COPY))
                .filter(Files::exists)
                .or(() -> given)
                .map(file -> read(file, "Training starts from " + file));
    }

    private static NetworkFile read(Path file, String subject) {
        NetworkFile weights;
        try {
            weights = NetworkFile.read(file);
        } catch (NoSuchFileException e) {
            throw unusable(subject, "there is no such file", e);
        } catch (IOException e) {
            throw unusable(subject, e instanceof FileSystemException ? FileErrors.reason(e) : e.getMessage(), e);
        }
        if (weights.tensors().isEmpty()) {
            throw unusable(subject, "it contains no float32 (F32) tensors", null);
        }
        weights.tensors().forEach((name, tensor) -> {
            if (!tensor.isFinite()) {
                throw unusable(subject, "its tensor " + name + " contains NaN or infinite values", null);
            }
        });
        return weights;
    }

    private static CodedException unusable(String subject, String why, Exception cause) {
        String reason = why.endsWith(".") ? why : why + ". Use a file written by ./asyndgan export.";
        return new CodedException(
                ErrorCode.INITIAL_WEIGHTS_UNREADABLE, subject + ", which cannot be used: " + reason, cause);
    }

    private void warnIfOther(Path file, NetworkFile copy) {
        try {
            if (!NetworkFile.read(file).tensors().equals(copy.tensors())) {
                LOG.warn("Ignored file={} because=\"training started from other weights\" state={}", file, state);
            }
        } catch (IOException e) {
            LOG.debug("Cannot compare file={} because=\"{}\"", file, e.getMessage());
        }
    }

    private void keep(NetworkFile weights, String subject) {
        if (SnapshotFolder.isUsed(state)) {
            throw new CodedException(
                    ErrorCode.INITIAL_WEIGHTS_TOO_LATE,
                    subject + ", but the training in the state folder " + state + " started from other weights: it has"
                            + " snapshots and no " + COPY + ". Remove the setting to resume it, or use a new state"
                            + " folder and a new run to start over.");
        }
        try {
            weights.writeTo(state.resolve(COPY));
        } catch (IOException e) {
            throw new CodedException(
                    ErrorCode.STATE_FOLDER_UNUSABLE,
                    "The initial weights cannot be copied to " + state + " (" + FileErrors.reason(e)
                            + "). Free up disk space or fix the folder's permissions.",
                    e);
        }
    }
}
