package org.asyndgan.federation;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Map;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.PrivateFiles;

/** Writes files that only their owner can read, and generates passwords. */
final class Secrets {

    private static final int PASSWORD_BYTES = 24;
    private static final SecureRandom RANDOM = new SecureRandom();

    private Secrets() {}

    /** Returns 192 random bits in URL-safe Base64. */
    static String password() {
        byte[] bytes = new byte[PASSWORD_BYTES];
        RANDOM.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** Atomically writes a file with mode 0600. Creates a missing folder with mode 0700. */
    static void write(Path file, byte[] content) {
        createFolder(file.getParent());
        try {
            PrivateFiles.write(file, content);
        } catch (IOException e) {
            throw notWritten(file, e);
        }
    }

    /** Writes a properties file whose values need no escapes. */
    static void write(Path file, String comment, Map<String, String> properties) {
        StringBuilder text = new StringBuilder("# " + comment + "\n");
        properties.forEach((name, value) -> text.append(name + "=" + value + "\n"));
        write(file, text.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Creates a missing folder with mode 0700. */
    static void createFolder(Path folder) {
        try {
            Files.createDirectories(
                    folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } catch (IOException e) {
            throw notWritten(folder, e);
        }
    }

    /** Returns the numeric {@code uid} or {@code gid} of a file that this class has written. */
    static String owner(Path file, String id) {
        try {
            return Files.getAttribute(file, "unix:" + id).toString();
        } catch (IOException e) {
            throw notWritten(file, e);
        }
    }

    private static CodedException notWritten(Path file, IOException cause) {
        return new CodedException(
                ErrorCode.FOLDER_NOT_WRITABLE,
                "The file " + file + " cannot be written: " + FileErrors.reason(cause)
                        + ". Choose a writable folder with --out.",
                cause);
    }
}
