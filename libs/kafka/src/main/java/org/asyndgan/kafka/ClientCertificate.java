package org.asyndgan.kafka;

import java.io.File;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.Locale;
import java.util.Optional;
import org.asyndgan.base.ErrorCode;

/** A party's TLS client certificate. Servers give no reason when rejecting an expired one, so the client checks. */
public record ClientCertificate(String file, Instant expiry) {

    private static final String REMEDY = "Ask the operator for a renewed kit (provision --renew), and restart with it.";
    private static final int WARNING_DAYS = 30;
    private static final DateTimeFormatter DAY =
            DateTimeFormatter.ofPattern("d MMMM uuuu", Locale.ENGLISH).withZone(ZoneOffset.UTC);

    /** Loads the certificate; empty unless the settings name a readable PKCS#12 or JKS store with a key. */
    public static Optional<ClientCertificate> of(BrokerSettings broker) {
        String file = broker.client().getOrDefault("ssl.keystore.location", "");
        String password = broker.client().getOrDefault("ssl.keystore.password", "");
        try {
            KeyStore store = KeyStore.getInstance(new File(file), password.toCharArray());
            for (String alias : Collections.list(store.aliases())) {
                if (store.isKeyEntry(alias) && store.getCertificate(alias) instanceof X509Certificate own) {
                    return Optional.of(
                            new ClientCertificate(file, own.getNotAfter().toInstant()));
                }
            }
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            // The Kafka client reports an unreadable key store itself.
        }
        return Optional.empty();
    }

    /** Days until expiry; negative once expired. */
    public double daysLeft(Instant now) {
        return (double) Duration.between(now, expiry).toSeconds()
                / Duration.ofDays(1).toSeconds();
    }

    /** A warning with the expiry date and the remedy, starting 30 days before expiry. */
    public Optional<String> warning(Instant now) {
        return daysLeft(now) > WARNING_DAYS ? Optional.empty() : Optional.of(describe(now));
    }

    /** Throws {@link TransportException} (ADG-110) if the certificate has expired. */
    public void requireValid(Instant now) {
        if (now.isAfter(expiry)) {
            throw new TransportException(ErrorCode.CERTIFICATE_EXPIRED, describe(now), null);
        }
    }

    String describe(Instant now) {
        return "The certificate in " + file + (now.isAfter(expiry) ? " expired on " : " expires on ")
                + DAY.format(expiry) + "; this machine's date is " + DAY.format(now) + ". " + REMEDY;
    }
}
