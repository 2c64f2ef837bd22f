package org.asyndgan.discriminator.worker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.HexFormat;
import org.asyndgan.base.AtomicFile;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.worker.WorkerException;

/**
 * 32 random bytes in a file that only its owner may read.
 *
 * <p>Ids of masks, morphs and the choice of real pairs follow from a site's secret. It is the same in all runs, so a new run
 * draws no new morphs of the same masks.
 */
public final class SiteSecret {

    private static final int BYTES = 32;

    private SiteSecret() {}

    /**
     * Sets a site's secret, for repeatable runs on one machine.
     *
     * @param state folder of all runs
     * @throws WorkerException ADG-411 if the file cannot be written
     */
    public static void write(Path state, SiteId site, byte[] secret) {
        write(file(state, site), secret);
    }

    /** @throws WorkerException ADG-411 if the site's secret in this folder of all runs is missing or damaged */
    public static byte[] read(Path state, SiteId site) {
        return read(file(state, site));
    }

    static Path file(Path state, SiteId site) {
        return state.resolve("site-" + site + ".secret");
    }

    /** Reads the secret, which is drawn first if the file is missing. */
    static byte[] keptIn(Path file) {
        if (!Files.exists(file)) {
            byte[] fresh = new byte[BYTES];
            new SecureRandom().nextBytes(fresh);
            write(file, fresh);
        }
        return read(file);
    }

    private static byte[] read(Path file) {
        try {
            String text = Files.readString(file).strip();
            if (!text.matches("\\p{XDigit}{" + 2 * BYTES + "}")) {
                throw unusable(file, "it does not hold " + 2 * BYTES + " hexadecimal digits", null);
            }
            return HexFormat.of().parseHex(text);
        } catch (IOException e) {
            throw unusable(file, FileErrors.reason(e), e);
        }
    }

    private static void write(Path file, byte[] secret) {
        FileAttribute<?>[] ownerOnly =
                file.getFileSystem().supportedFileAttributeViews().contains("posix")
                        ? new FileAttribute<?>[] {
                            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
                        }
                        : new FileAttribute<?>[0];
        try {
            AtomicFile.write(file, beside -> {
                Files.deleteIfExists(beside);
                Files.writeString(
                        Files.createFile(beside, ownerOnly), HexFormat.of().formatHex(secret));
            });
        } catch (IOException e) {
            throw unusable(file, FileErrors.reason(e), e);
        }
    }

    private static WorkerException unusable(Path file, String why, Exception cause) {
        return new WorkerException(
                ErrorCode.SECRET_UNUSABLE,
                "The secret " + file + " cannot be used: " + why + ". Check its folder's rights, or restore it from a"
                        + " backup; with a new secret the site can take part in new runs only.",
                cause);
    }
}
