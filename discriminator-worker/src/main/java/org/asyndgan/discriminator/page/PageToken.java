package org.asyndgan.discriminator.page;

import io.micronaut.context.annotation.Requires;
import jakarta.inject.Singleton;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.UUID;

/** The page's CSRF token, regenerated on every start. */
@Requires(env = "site")
@Singleton
final class PageToken {

    private final String text = UUID.randomUUID().toString();

    /** Returns the token, which must only be sent to the page. */
    String text() {
        return text;
    }

    boolean is(String given) {
        return MessageDigest.isEqual(text.getBytes(StandardCharsets.US_ASCII), given.getBytes(StandardCharsets.UTF_8));
    }
}
