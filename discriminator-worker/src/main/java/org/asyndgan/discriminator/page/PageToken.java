package org.asyndgan.discriminator.page;

import io.micronaut.context.annotation.Requires;
import jakarta.inject.Singleton;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;

/** The page's CSRF token, regenerated on every start. */
@Requires(env = "site")
@Singleton
final class PageToken {

    private static final int BYTES = 16;

    private final String text;

    PageToken() {
        byte[] bytes = new byte[BYTES];
        new SecureRandom().nextBytes(bytes);
        this.text = HexFormat.of().formatHex(bytes);
    }

    /** Returns the token, which must only be sent to the page. */
    String text() {
        return text;
    }

    boolean is(String given) {
        return MessageDigest.isEqual(text.getBytes(StandardCharsets.US_ASCII), given.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String toString() {
        return "a page's token";
    }
}
