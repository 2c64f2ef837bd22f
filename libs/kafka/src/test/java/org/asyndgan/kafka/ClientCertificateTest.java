package org.asyndgan.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ClientCertificateTest {

    private static final Instant EXPIRY = Instant.parse("2026-12-22T12:00:00Z");

    private final ClientCertificate certificate = new ClientCertificate("identity.p12", EXPIRY);

    @Test
    void warnsFromThirtyDaysOn() {
        Instant first = EXPIRY.minus(Duration.ofDays(30));

        assertThat(certificate.warning(first.minusSeconds(1))).isEmpty();
        assertThat(certificate.warning(first).orElseThrow()).contains("expires on 22 December 2026");
    }

    @Test
    void namesItsExpiryAndTheClock() {
        certificate.requireValid(EXPIRY);

        assertThatThrownBy(() -> certificate.requireValid(EXPIRY.plus(Duration.ofDays(1))))
                .hasMessage(
                        "The certificate in identity.p12 expired on 22 December 2026; this machine's date is 23 December 2026."
                                + " Ask the operator for a renewed kit (provision --renew), and restart with it. (ADG-110)");
    }

    @Test
    void isAbsentWithoutAKeyStore() {
        assertThat(ClientCertificate.of(BrokerSettings.plain("localhost:9092"))).isEmpty();
    }
}
