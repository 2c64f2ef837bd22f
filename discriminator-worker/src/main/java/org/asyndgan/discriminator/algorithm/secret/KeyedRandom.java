package org.asyndgan.discriminator.algorithm.secret;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.random.RandomGenerator;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * A keyed cryptographic random generator: repeatable with the secret, unpredictable without it.
 *
 * <p>Each purpose and step has its own stream: AES-256 in counter mode under the key HMAC-SHA256(secret, purpose,
 * step). Immutable.
 */
public final class KeyedRandom {

    private static final int MIN_BYTES = 16;
    private static final String MAC = "HmacSHA256";

    private final SecretKeySpec secret;

    /** Creates a generator from a secret of at least 16 cryptographically random bytes. */
    public KeyedRandom(byte[] secret) {
        if (secret.length < MIN_BYTES) {
            throw new IllegalArgumentException(
                    "A secret of " + secret.length + " bytes is too short; use at least " + MIN_BYTES);
        }
        this.secret = new SecretKeySpec(secret, MAC);
    }

    /** Returns a new stream for a purpose and a step. The stream is not thread-safe. */
    public RandomGenerator at(String purpose, long step) {
        try {
            byte[] key =
                    mark(purpose, ByteBuffer.allocate(Long.BYTES).putLong(step).array());
            Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
            cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key, "AES"), new IvParameterSpec(new byte[16]));
            return new Stream(cipher);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This Java runtime lacks AES or HMAC-SHA256", e);
        }
    }

    /** HMAC-SHA256 of a purpose and a message: 32 bytes that reveal nothing about either without the secret. */
    public byte[] mark(String purpose, byte[] message) {
        try {
            Mac mac = Mac.getInstance(MAC);
            mac.init(secret);
            mac.update(purpose.getBytes(StandardCharsets.UTF_8));
            mac.update((byte) 0);
            return mac.doFinal(message);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This Java runtime lacks HMAC-SHA256", e);
        }
    }

    /** The key stream, eight bytes per number. */
    private static final class Stream implements RandomGenerator {

        private static final int BUFFER_BYTES = 256;
        private static final byte[] ZEROS = new byte[BUFFER_BYTES];

        private final Cipher cipher;
        private ByteBuffer ready = ByteBuffer.allocate(0);

        private Stream(Cipher cipher) {
            this.cipher = cipher;
        }

        @Override
        public long nextLong() {
            if (!ready.hasRemaining()) {
                ready = ByteBuffer.wrap(cipher.update(ZEROS));
            }
            return ready.getLong();
        }
    }
}
