package org.asyndgan.discriminator.worker;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.PrivateFiles;
import org.asyndgan.discriminator.approval.SiteLayout;
import org.asyndgan.protocol.SiteId;

/**
 * 32 random bytes in a file that only its owner may read.
 *
 * <p>Mask ids and the sampling of real images are derived from this secret. It is the same in all runs.
 */
public final class SiteSecret {

    private static final int BYTES = 32;

    private SiteSecret() {}

    /** Sets a site's secret in a state folder, for reproducible local runs. Throws ADG-411 if writing fails. */
    public static void write(Path state, SiteId site, byte[] secret) {
        write(file(state, site), secret);
    }

    /** Reads a site's secret from a state folder. Throws ADG-411 if it is missing or corrupt. */
    public static byte[] read(Path state, SiteId site) {
        return read(file(state, site));
    }

    static Path file(Path state, SiteId site) {
        return new SiteLayout(state, site.slug()).of(SiteLayout.Part.SECRET);
    }

    /** Reads the secret, generating it first if the file is missing. */
    static byte[] keptIn(Path file) {
        if (!Files.exists(file)) {
            byte[] fresh = new byte[BYTES];
            new SecureRandom().nextBytes(fresh);
            write(file, fresh);
        }
        return read(file);
    }

    static byte[] read(Path file) {
        try {
            String text = Files.readString(file).strip();
            if (!text.matches("\\p{XDigit}{" + 2 * BYTES + "}")) {
                throw unusable(file, "it does not contain " + 2 * BYTES + " hexadecimal digits", null);
            }
            return HexFormat.of().parseHex(text);
        } catch (IOException e) {
            throw unusable(file, FileErrors.reason(e), e);
        }
    }

    private static void write(Path file, byte[] secret) {
        try {
            PrivateFiles.write(file, HexFormat.of().formatHex(secret).getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw unusable(file, FileErrors.reason(e), e);
        }
    }

    private static CodedException unusable(Path file, String why, Exception cause) {
        return new CodedException(
                ErrorCode.SECRET_UNUSABLE,
                "The secret " + file + " cannot be used: " + why + ". Check the folder's permissions, or restore"
                        + " it from a"
                        + " backup; with a new secret the site can take part in new runs only.",
                cause);
    }
}
