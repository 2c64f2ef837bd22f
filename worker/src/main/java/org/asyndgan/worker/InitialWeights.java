package org.asyndgan.worker;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.core.checkpoint.NetworkFile;
import org.asyndgan.core.checkpoint.SnapshotFolder;
import org.asyndgan.core.protocol.WeightsOrigin;
import org.asyndgan.nn.network.Parameters;
import org.asyndgan.nn.network.StateDictionary;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The weights of a safetensors file that a training begins with, instead of random ones.
 *
 * <p>At its first start a worker copies them into its state folder, and from then on it takes the copy. So a restart and a
 * replay begin with the same weights, whatever becomes of the file.
 */
public final class InitialWeights {

    private static final Logger LOG = LoggerFactory.getLogger(InitialWeights.class);
    private static final String COPY = "initial.safetensors";

    private final Path state;
    private final String setting;
    private final Optional<Path> given;
    private final boolean makesCopy;

    private InitialWeights(Path state, String setting, String file, boolean makesCopy) {
        this.state = state;
        this.setting = setting;
        this.given = Optional.ofNullable(file).filter(name -> !name.isBlank()).map(Path::of);
        this.makesCopy = makesCopy;
    }

    /**
     * The initial weights of a worker.
     *
     * @param setting that names the file, for messages
     * @param file null or blank if the setting is not set
     */
    public static InitialWeights keptIn(Path state, String setting, String file) {
        return new InitialWeights(state, setting, file, true);
    }

    /** As {@link #keptIn}, for a replay: no copy is made. */
    public static InitialWeights lookedUpIn(Path state, String setting, String file) {
        return new InitialWeights(state, setting, file, false);
    }

    /** Throws a {@link WorkerException} ADG-616 unless the file holds finite weights. */
    public static void requireReadable(String setting, Path file) {
        read(file, setting + " names " + file);
    }

    /**
     * Gives a network the weights of the copy or else of the file.
     *
     * @param shaping names of the settings that decide the network's shape, for messages
     * @return the checksum of the weights, hexadecimal; nothing if there is neither copy nor file
     * @throws WorkerException ADG-616 if the file cannot be read or is not finite, ADG-617 if it is another network's, ADG-618
     *     if the training has begun without it, ADG-511 if the copy cannot be written
     */
    public Optional<String> assignTo(Parameters parameters, String shaping) {
        Path copy = state.resolve(COPY);
        boolean hasCopy = Files.exists(copy);
        if (!hasCopy && given.isEmpty()) {
            return Optional.empty();
        }
        Path file = hasCopy ? copy : given.get();
        String subject = (hasCopy ? "The training began with " : setting + " names ") + file;
        NetworkFile weights = read(file, subject);
        try {
            StateDictionary.assignExactly(parameters, weights.tensors());
        } catch (IllegalArgumentException e) {
            throw new WorkerException(
                    ErrorCode.INITIAL_WEIGHTS_MISMATCH,
                    subject + ", which does not fit. " + e.getMessage() + ". Set " + shaping
                            + " as they were when these weights were trained, or name another file"
                            + (weights.run().isEmpty() ? "." : "; this one has " + weights.networkSettings() + "."),
                    e);
        }
        if (hasCopy) {
            given.ifPresent(named -> warnIfOther(named, weights));
        } else if (makesCopy) {
            keep(weights, subject);
        }
        String checksum = Long.toHexString(parameters.checksum());
        LOG.info("Initial weights file={} checksum={}", file, checksum);
        return Optional.of(checksum);
    }

    /** The origin of the weights that {@link #assignTo} assigns; empty if there is neither copy nor file. */
    public Optional<WeightsOrigin> origin() {
        return Optional.of(state.resolve(COPY))
                .filter(Files::exists)
                .or(() -> given)
                .map(file -> read(file, "The training begins with " + file).origin());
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
            throw unusable(subject, "it holds no tensor of 32-bit floats (F32)", null);
        }
        weights.tensors().forEach((name, tensor) -> {
            if (!tensor.isFinite()) {
                throw unusable(subject, "its tensor " + name + " holds NaN or infinite numbers", null);
            }
        });
        return weights;
    }

    private static WorkerException unusable(String subject, String why, Exception cause) {
        String sentence = why.endsWith(".") ? why : why + ". Name one that ./asyndgan export wrote.";
        return new WorkerException(
                ErrorCode.INITIAL_WEIGHTS_UNREADABLE, subject + ", which cannot be used: " + sentence, cause);
    }

    private void warnIfOther(Path file, NetworkFile copy) {
        try {
            if (!NetworkFile.read(file).tensors().equals(copy.tensors())) {
                LOG.warn("Not used file={} because=\"the training began with other weights\" state={}", file, state);
            }
        } catch (IOException e) {
            LOG.debug("Not compared file={} because=\"{}\"", file, e.getMessage());
        }
    }

    private void keep(NetworkFile weights, String subject) {
        if (SnapshotFolder.isUsed(state)) {
            throw new WorkerException(
                    ErrorCode.INITIAL_WEIGHTS_TOO_LATE,
                    subject + ", but the training in the state folder " + state + " began with other weights: it has"
                            + " snapshots and no " + COPY + ". Leave the setting out to go on with it, or take another"
                            + " state folder and another run to begin anew.",
                    null);
        }
        try {
            weights.writeTo(state.resolve(COPY));
        } catch (IOException e) {
            throw new WorkerException(
                    ErrorCode.STATE_FOLDER_UNUSABLE,
                    "The initial weights cannot be copied to " + state + " (" + FileErrors.reason(e)
                            + "). Free space or fix the folder's permissions.",
                    e);
        }
    }
}
