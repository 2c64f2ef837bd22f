package org.asyndgan.discriminator.page;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.micronaut.context.annotation.Requires;
import io.micronaut.runtime.event.annotation.EventListener;
import io.micronaut.runtime.server.event.ServerStartupEvent;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.PrivateFiles;
import org.asyndgan.discriminator.approval.SiteDecisions;
import org.asyndgan.discriminator.approval.SiteLayout;
import org.asyndgan.runtime.setting.HttpProperties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The secret that opens a site's page, in a private file of the state folder. It is never logged, because staff may pass
 * the log to the centre. The file is read for each request, so deleting it locks the page until the next start.
 */
@Requires(env = "site")
@Singleton
final class PageSecret {

    private static final int BYTES = 32;
    private static final Logger LOG = LoggerFactory.getLogger(PageSecret.class);

    private final Path file;
    private final HttpProperties http;

    PageSecret(SiteDecisions decisions, HttpProperties http) {
        this.file = decisions.log().layout().of(SiteLayout.Part.PAGE_SECRET);
        this.http = http;
    }

    @EventListener
    void announce(ServerStartupEvent started) {
        createIfMissing();
        boolean isEveryAddress = http.host().equals("0.0.0.0") || http.host().equals("::");
        LOG.info(
                "The site's page is at {}/ and asks for the secret in {}",
                isEveryAddress
                        ? "http://127.0.0.1:" + started.getSource().getPort()
                        : started.getSource().getURI(),
                file);
    }

    /** A full disk must not stop the worker, which may have a decline to deliver. */
    void createIfMissing() {
        try {
            if (read().isPresent()) {
                PrivateFiles.restrict(file);
            } else {
                byte[] fresh = new byte[BYTES];
                new SecureRandom().nextBytes(fresh);
                PrivateFiles.write(file, (HexFormat.of().formatHex(fresh) + "\n").getBytes(UTF_8));
            }
        } catch (IOException e) {
            LOG.warn("Cannot write the page's secret file={} because={}", file, FileErrors.reason(e));
        }
    }

    /** False for any text if the file is missing or damaged. */
    boolean is(String given) {
        return read().filter(secret -> MessageDigest.isEqual(secret.getBytes(UTF_8), given.getBytes(UTF_8)))
                .isPresent();
    }

    Path file() {
        return file;
    }

    private Optional<String> read() {
        try {
            return Optional.of(Files.readString(file, ISO_8859_1).strip())
                    .filter(text -> text.matches("\\p{XDigit}{" + 2 * BYTES + "}"));
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
