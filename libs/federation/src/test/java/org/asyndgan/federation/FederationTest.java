package org.asyndgan.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.asyndgan.kafka.ClientCertificate;
import org.asyndgan.protocol.SiteId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FederationTest {

    static final FederationAddresses ADDRESSES = new FederationAddresses(
            "f", "kafka.example.org:9093", "10.0.0.5:9094", "https://kafka.example.org:8443", List.of());

    private static final Duration LIFE = Duration.ofDays(2);
    private static final SiteId MERCY = new SiteId("mercy");
    private static final SiteId LATE = new SiteId("lariboisiere");

    @TempDir
    Path folder;

    @Test
    void aSitesKitHasItsNameAndItsLinkButNoStateNoRunAndNoOtherSite() {
        Path kit = make(MERCY, LATE).kit("mercy");

        assertThat(Kit.settings(kit).keySet())
                .filteredOn(name -> !name.startsWith("asyndgan.link."))
                .containsExactly("asyndgan.site.name");
        assertThat(kit.toFile().list()).containsExactlyInAnyOrder(Kit.SETTINGS, Kit.IDENTITY, Kit.TRUST);
        assertThat(kit.resolve(Kit.SETTINGS)).content().doesNotContain("lariboisiere");
    }

    @Test
    void aKitThatSetsAnythingElseIsRefused() throws IOException {
        Path kit = make(MERCY).kit("mercy");
        String valid = Files.readString(kit.resolve(Kit.SETTINGS));

        for (String line : List.of(
                "asyndgan.site.send-real-scores=true",
                "micronaut.router.static-resources.x.paths=file:/data",
                "link.dangerously-allow-plain-text=true",
                "link.kafka.interceptor.classes=x.Y",
                "asyndgan.link.kafka.config.providers=file",
                "link.kafka.ssl.keystore.location=/etc/other.p12",
                "link.password=x\"; com.sun.security.auth.module.JndiLoginModule required a=\"",
                "link.brokers=${SECRET}.example.org:9093",
                "link.registry=http://kafka.example.org",
                "name=../other")) {
            Files.writeString(kit.resolve(Kit.SETTINGS), valid + line);

            assertThatThrownBy(() -> Kit.settings(kit))
                    .hasMessageContainingAll(" " + line.substring(0, line.indexOf('=')), "(ADG-665)");
        }
    }

    @Test
    void anAddedSiteChangesOnlyTheGeneratorsListOfSites() throws IOException {
        Path generator = make(MERCY).kit("generator");
        byte[] keys = Files.readAllBytes(generator.resolve(Kit.IDENTITY));
        String password = Kit.read(generator).password();
        Federation again = make();

        again.add(LATE);

        assertThat(again.changedKits()).containsExactly(generator, again.kit("lariboisiere"));
        assertThat(Kit.settings(generator)).containsEntry("asyndgan.generator.sites", "lariboisiere,mercy");
        assertThat(Kit.read(generator).password()).isEqualTo(password);
        assertThat(generator.resolve(Kit.IDENTITY)).hasBinaryContent(keys);
    }

    @Test
    void repeatingTheFirstCommandAdmitsNoRevokedSite() {
        make(MERCY, LATE).revoke(MERCY);

        assertThatThrownBy(() -> make(MERCY, LATE)).hasMessageContainingAll("revoked", "--add-site mercy", "ADG-664");
        Federation again = make();
        assertThat(again.sites()).containsExactly("lariboisiere");
        again.add(MERCY);
        assertThat(make().sites()).containsExactly("lariboisiere", "mercy");
    }

    @Test
    void noSiteHasTheNameOfAnotherParty() {
        Federation created = make(MERCY);

        for (String name : List.of("generator", "operator", "broker")) {
            assertThatThrownBy(() -> make(new SiteId(name))).hasMessageContainingAll(name, "ADG-664");
            assertThatThrownBy(() -> created.add(new SiteId(name))).hasMessageEndingWith("(ADG-664)");
        }
        assertThat(make().sites()).containsExactly("mercy");
    }

    @Test
    void certificatesAndKitsFollowTheAddresses() throws Exception {
        Path broker = make(MERCY).kit("broker");
        assertThat(hostsOf(broker)).containsExactly("kafka.example.org", "10.0.0.5", "localhost", "127.0.0.1");

        var addresses = new FederationAddresses(
                "f",
                "b.example.org:9093,[2001:db8::1]:9093",
                "10.0.0.5:9094",
                "https://[2001:db8::2]:8443/",
                List.of("2001:db8::3"));
        Federation moved = new Federation(folder, addresses, List.of(), LIFE);

        assertThat(hostsOf(broker))
                .contains("b.example.org", "2001:db8:0:0:0:0:0:1", "2001:db8:0:0:0:0:0:2", "2001:db8:0:0:0:0:0:3");
        assertThat(Kit.read(moved.kit("mercy")).broker().bootstrapServers()).isEqualTo(addresses.brokers());
        assertThat(moved.changedKits()).contains(broker, moved.kit("mercy"));
    }

    @Test
    void aDeletedCertificateIsRenewedUnderTheSamePassword() throws Exception {
        Path broker = make(MERCY).kit("broker");
        String settings = Files.readString(broker.resolve(BrokerFile.NAME));
        Files.delete(broker.resolve(Kit.IDENTITY));

        assertThat(make().changedKits()).containsExactly(broker);
        assertThat(hostsOf(broker)).contains("10.0.0.5");
        assertThat(broker.resolve(BrokerFile.NAME)).hasContent(settings);
    }

    @Test
    void renewsAllButRevokedKitsAndKeepsTheirPasswords() {
        make(MERCY, LATE).revoke(LATE);
        Federation later = new Federation(folder, ADDRESSES, List.of(), Duration.ofDays(100));
        Kit before = Kit.read(later.kit("mercy"));

        later.renew();

        assertThat(later.changedKits())
                .hasSize(6)
                .allMatch(kit -> certificateOf(kit).daysLeft(Instant.now()) > 99);
        assertThat(certificateOf(later.kit("lariboisiere")).daysLeft(Instant.now()))
                .isLessThan(3);
        assertThat(Kit.read(later.kit("mercy")).hasSettingsOf(before)).isTrue();
    }

    @Test
    void theRightsForManagedKafkaAreThoseThatProvisionGives() throws IOException {
        Federation created = make(MERCY);
        List<String> rows = new ArrayList<>(List.of("party,resource,pattern,name,operation"));
        for (String party : List.of("generator", "segmenter", "mercy")) {
            for (var right : AccessRules.of(Kit.read(created.kit(party)))) {
                var on = right.pattern();
                String name = on.name().replaceFirst("^f", "asyndgan");
                rows.add("%s,%s,%s,%s,%s"
                        .formatted(
                                party,
                                on.resourceType(),
                                on.patternType(),
                                name,
                                right.entry().operation()));
            }
        }

        assertThat(Files.readAllLines(Path.of("../../infra/managed/rights.csv")))
                .isEqualTo(rows);
    }

    @Test
    void writesThroughASymbolicLinkToAFolder() throws IOException {
        Path target = Files.createDirectory(folder.resolve("target"));

        Secrets.write(Files.createSymbolicLink(folder.resolve("link"), target).resolve("key"), new byte[] {1});

        assertThat(target.resolve("key")).hasBinaryContent(new byte[] {1});
    }

    @Test
    void theComposeFileKeepsItsClusterIdAndHasNoSecret() throws IOException {
        Path compose = make(MERCY).composeFile().orElseThrow();
        String first = Files.readString(compose);

        Federation later = make(LATE);
        later.renew();

        assertThat(compose).hasContent(first);
        assertThat(first)
                .containsPattern("CLUSTER_ID: \"\\w[\\w-]{21}\"")
                .doesNotContain(Kit.read(later.kit("broker")).keyPassword());
    }

    @Test
    void serversBehindPort443ListenOnTheirUsualPorts() {
        var addresses = new FederationAddresses("f", "k.org:443", "10.0.0.5:9094", "https://r.org", List.of());

        Federation created = new Federation(folder, addresses, List.of(MERCY), LIFE);

        assertThat(created.composeFile().orElseThrow()).content().contains("8443:8443");
        assertThat(created.kit("broker").resolve(BrokerFile.SINGLE))
                .content()
                .contains("\nlisteners=SITES://:9093,ADMIN://10.0.0.5:9094,", "listeners=SITES://k.org:443,");
    }

    @Test
    void severalBrokersGetNoComposeFile() {
        var addresses = new FederationAddresses("f", "a:9093,b:9093", "a:9094,b:9094", "https://a", List.of());

        assertThat(new Federation(folder, addresses, List.of(MERCY), LIFE).composeFile())
                .isEmpty();
        assertThat(folder.resolve(ComposeFile.NAME)).doesNotExist();
    }

    @Test
    void brokersKeepTheirDataOutOfTmp() {
        assertThat(make(MERCY).kit("broker").resolve(BrokerFile.NAME)).content().contains("\nlog.dir=/var/lib/kafka\n");
    }

    @Test
    void refusesTheKeyOfAnotherAuthority() {
        List.of("ours", "other")
                .forEach(name -> Authority.in(folder.resolve(name), () -> Authority.create(name, Instant.now())));
        Path certificate = folder.resolve("ours/authority/certificate.pem");

        assertThatThrownBy(() -> Authority.read(certificate, folder.resolve("other/authority/key.pem")))
                .hasMessageContainingAll("does not match", "(ADG-662)");
    }

    @Test
    void refusesAnAuthorityThatCannotSignOrExpiresTooSoon() throws Exception {
        KeyStore server = Kit.read(make(MERCY).kit("broker")).store(Kit.IDENTITY);
        char[] password = Kit.read(folder.resolve("broker")).keyPassword().toCharArray();
        Path certificate = pem("CERTIFICATE", server.getCertificate("key").getEncoded());
        Path key = pem("PRIVATE KEY", server.getKey("key", password).getEncoded());
        Path fresh = folder.resolve("fresh");

        assertThatThrownBy(() -> Authority.read(certificate, key)).hasMessageContainingAll("CA:TRUE", "ADG-662");
        assertThatThrownBy(() -> new Federation(fresh, ADDRESSES, List.of(MERCY), Duration.ofDays(3651)))
                .hasMessageContainingAll("--valid-days", "ADG-662");
    }

    private Path pem(String kind, byte[] content) throws IOException {
        return Files.writeString(
                folder.resolve(kind),
                "-----BEGIN " + kind + "-----\n" + Base64.getMimeEncoder().encodeToString(content) + "\n-----END "
                        + kind + "-----\n");
    }

    private static List<String> hostsOf(Path kit) throws Exception {
        var certificate = (X509Certificate) Kit.read(kit).store(Kit.IDENTITY).getCertificate("key");
        return certificate.getSubjectAlternativeNames().stream()
                .map(name -> (String) name.get(1))
                .toList();
    }

    private static ClientCertificate certificateOf(Path kit) {
        return ClientCertificate.of(Kit.read(kit).broker()).orElseThrow();
    }

    private Federation make(SiteId... sites) {
        return new Federation(folder, ADDRESSES, List.of(sites), LIFE);
    }
}
