package org.asyndgan.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.asyndgan.kafka.Decoded;
import org.asyndgan.kafka.codec.SchemaRegistry;
import org.asyndgan.kafka.codec.Topic;
import org.asyndgan.kafka.codec.TopicKind;
import org.asyndgan.kafka.codec.Topics;
import org.asyndgan.kafka.link.GeneratorLink;
import org.asyndgan.kafka.link.RunAdmin;
import org.asyndgan.kafka.link.RunCatalog;
import org.asyndgan.kafka.link.SiteErasure;
import org.asyndgan.kafka.link.SiteLink;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.kafka.log.TopicProvisioner;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.RunStatus;
import org.asyndgan.protocol.SiteAnswer;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteManifest;
import org.asyndgan.protocol.SiteRefusal;
import org.asyndgan.protocol.port.Arrival;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the permissions of a site's kit against a real broker and registry.
 *
 * <p>Site mercy is the attacker, and its name is a prefix of the other site's.
 */
@Tag("long")
class LeastPrivilegeIT {

    private static final SiteId MERCY = new SiteId("mercy");
    private static final SiteId OTHER = new SiteId("mercy-2");
    private static final SiteId CHARITE = new SiteId("charite");
    private static final List<SiteId> SITES = List.of(MERCY, OTHER, CHARITE);
    private static final RunSettings RUN = RunSettings.DEFAULT.with("name", "first");
    private static final RunSettings SECOND = RUN.with("name", "second").with("image.size", 32);
    private static final Topics TOPICS = new Topics("f", RUN);
    private static final List<Topic<?>> CENTRAL = TOPICS.all(List.of());

    @TempDir
    static Path folder;

    static Federation federation;
    static SecuredStack stack;
    static LinkSettings operator;

    @BeforeAll
    static void startsASecuredFederationWithTwoRuns() throws IOException {
        stack = new SecuredStack(folder, SITES);
        federation = stack.federation;
        operator = link("operator");
        RunAdmin.open(link("generator"), RUN, SITES);
        RunAdmin.open(link("generator"), SECOND, SITES);
    }

    @AfterAll
    static void stops() {
        stack.close();
    }

    @Test
    void onlyTheTrainerReadsWeightsAndItReadsNoMasks() {
        assertRefusedToRead("generator", TOPICS.replies(MERCY));
        assertRefusedToRead("segmenter", TOPICS.masks(MERCY));
        assertRefusedToWrite("segmenter", List.of(TOPICS.replies(MERCY), TOPICS.journal(), Topics.revoked("f")));
    }

    @Test
    void everyKeyIsOwnerOnly() throws IOException {
        try (var files = Files.walk(federation.kit("mercy").getParent().getParent())) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                        .as("mode of %s", file)
                        .isEqualTo("rw-------");
            }
        }
    }

    @Test
    void theSameKitsWorkInEveryRun() {
        for (RunSettings run : List.of(RUN, SECOND)) {
            try (RunCatalog catalog = new RunCatalog(link("mercy"));
                    SiteLink site = new SiteLink(link("mercy"), run, MERCY)) {
                assertThat(catalog.find(run.name())).contains(new RunStatus(run, false));
                site.share(List.of(), () -> {});
                site.present(manifest(MERCY));
                site.startAt(0);
                site.answer(SiteRefusal.ofAll(MERCY, "is odd"), 7);

                assertThat(site.answered()).isEqualTo(7);
                assertThat(gathered(run, SITES)).contains(new Arrival.Presented(MERCY, manifest(MERCY), 0));
            }
        }
        publish("mercy", TOPICS.dead(MERCY));
        publish("generator", TOPICS.dead());
    }

    private static void publish(String party, Topic<?> topic) {
        try (var producer = producer(party, Map.of())) {
            assertThatCode(() -> producer.send(new ProducerRecord<>(topic.name(), 0, null, new byte[] {1}))
                            .get())
                    .as("%s writing %s", party, topic.name())
                    .doesNotThrowAnyException();
        }
    }

    @Test
    void provisioningTakesAwayAllButTheTwelveRightsOfASite() throws Exception {
        Map<String, Object> client = new HashMap<>(operator.broker().client());
        client.put("bootstrap.servers", stack.adminServers);
        var rights = AccessRules.of(Kit.read(federation.kit("mercy-2")));
        var ofOther = BrokerUsers.rightsOf("f.mercy-2");
        try (Admin admin = Admin.create(client)) {
            admin.createAcls(List.of(new AclBinding(
                            new ResourcePattern(
                                    ResourceType.TOPIC, TOPICS.dead().name(), PatternType.LITERAL),
                            new AccessControlEntry(
                                    "User:f.mercy-2", "*", AclOperation.WRITE, AclPermissionType.ALLOW))))
                    .all()
                    .get();
            awaitRights(admin, ofOther, 13);

            federation.provision(operator);

            awaitRights(admin, ofOther, 12);
            assertThat(admin.describeAcls(ofOther).values().get()).containsExactlyInAnyOrderElementsOf(rights);
        }
    }

    /** The controller responds before the change reaches the broker. */
    private static void awaitRights(Admin admin, AclBindingFilter filter, int count) throws Exception {
        while (admin.describeAcls(filter).values().get().size() != count) {
            Thread.sleep(50);
        }
    }

    @Test
    void aSiteThatJoinsARunningRunIsHeardByTheGeneratorWithItsNewKit() {
        SiteId late = new SiteId("lariboisiere");
        federation.add(late);
        federation.provision(operator);
        List<SiteId> named = Arrays.stream(
                        String.valueOf(Kit.settings(federation.kit("generator")).get("asyndgan.generator.sites"))
                                .split(","))
                .map(SiteId::new)
                .toList();

        // Revoked sites stay listed, because the journal refers to them.
        assertThat(named).containsExactlyInAnyOrder(MERCY, OTHER, CHARITE, late);
        RunAdmin.open(link("generator"), RUN, named);
        try (SiteLink site = new SiteLink(link("lariboisiere"), RUN, late)) {
            site.present(manifest(late));

            assertThat(gathered(RUN, named)).contains(new Arrival.Presented(late, manifest(late), 0));
        }
    }

    @Test
    void onlyTheOperatorErasesASiteWhichThenCannotSendAnyMore() {
        RunSettings run = RUN.with("name", "erased");
        RunAdmin.open(link("generator"), run, List.of(OTHER, CHARITE));
        try (SiteErasure byGenerator = new SiteErasure(link("generator"), run);
                SiteErasure byOperator = new SiteErasure(operator, run)) {
            assertThatThrownBy(() -> byGenerator.mark(OTHER)).hasMessageContaining("ADG-108");
            assertThatThrownBy(() -> byGenerator.deleteRecords(OTHER)).hasMessageContaining("ADG-108");

            byOperator.mark(OTHER);
            byOperator.deleteRecords(OTHER);
            byOperator.deleteSamples();

            assertThat(byGenerator.marked()).containsExactly(OTHER);
            assertThat(byGenerator.lackingTopics(List.of(OTHER, CHARITE))).containsExactly(OTHER);
            assertThat(byGenerator.awaitsSamples()).isTrue();
            assertThatThrownBy(() -> new SiteLink(link(OTHER.slug()), run, OTHER))
                    .hasMessageContaining("ADG-106");
        }
    }

    @Test
    void theGeneratorNeitherWritesForASiteNorRevokesOne() {
        assertRefusedToWrite(
                "generator",
                List.of(TOPICS.gradients(MERCY), TOPICS.sites(MERCY), TOPICS.dead(MERCY), Topics.revoked("f")));
    }

    @Nested
    class ASiteMayNot {

        @Test
        void readAnotherSitesTopics() {
            for (Topic<?> topic : TOPICS.ofSite(OTHER)) {
                assertRefusedToRead(topic);
            }
        }

        @Test
        void readTheGeneratorsTopics() {
            CENTRAL.stream()
                    .filter(topic -> topic.kind() != TopicKind.RUNS)
                    .forEach(LeastPrivilegeIT::assertRefusedToRead);
        }

        @Test
        void readItsDeadLetters() {
            assertRefusedToRead(TOPICS.dead(MERCY));
        }

        /** Includes manifests and dead letters, so that no site can impersonate another. */
        @Test
        void writeAnotherSitesTopics() {
            assertThat(TOPICS.ofSite(OTHER)).contains(TOPICS.sites(OTHER), TOPICS.dead(OTHER));
            assertRefusedToWrite("mercy", TOPICS.ofSite(OTHER));
        }

        @Test
        void writeWhatTheGeneratorWrites() {
            assertRefusedToWrite("mercy", List.of(TOPICS.synthetic(MERCY), TOPICS.networks(MERCY)));
            assertRefusedToWrite("mercy", CENTRAL);
        }

        @Test
        void seeThatOtherSitesHaveTopics() throws Exception {
            try (Admin admin = Admin.create(client("mercy"))) {
                assertThat(admin.listTopics().names().get())
                        .hasSize(1 + 2 * 7)
                        .allMatch(name -> name.equals("f.runs") || name.contains(".mercy."));
            }
        }

        @Test
        void createAlterTruncateOrDeleteTopics() {
            try (Admin admin = Admin.create(client("mercy"))) {
                var own = new ConfigResource(
                        ConfigResource.Type.TOPIC, TOPICS.gradients(MERCY).name());
                assertRefused(
                        TopicAuthorizationException.class,
                        admin.createTopics(List.of(new NewTopic("f.masks.mercy.third", 1, (short) 1)))
                                .all());
                assertRefused(
                        TopicAuthorizationException.class,
                        admin.deleteTopics(List.of(own.name())).all());
                assertRefused(
                        TopicAuthorizationException.class,
                        admin.incrementalAlterConfigs(Map.of(
                                        own,
                                        List.<AlterConfigOp>of(new AlterConfigOp(
                                                new ConfigEntry("retention.ms", "1"), AlterConfigOp.OpType.SET))))
                                .all());
                assertRefused(
                        TopicAuthorizationException.class,
                        admin.deleteRecords(Map.of(
                                        new TopicPartition(
                                                TOPICS.synthetic(MERCY).name(), 0),
                                        RecordsToDelete.beforeOffset(0)))
                                .all());
            }
        }

        @Test
        void useTransactions() {
            for (String id : List.of(TOPICS.transactionalId(), "f.mercy")) {
                try (var producer = producer("mercy", Map.of("transactional.id", id))) {
                    assertThatThrownBy(producer::initTransactions)
                            .isInstanceOf(TransactionalIdAuthorizationException.class);
                }
            }
        }

        @Test
        void seeOrChangeRightsAndPasswords() {
            try (Admin admin = Admin.create(client("mercy"))) {
                var rights = AccessRules.of(Kit.read(federation.kit("mercy-2")));
                assertRefused(
                        ClusterAuthorizationException.class,
                        admin.createAcls(rights).all());
                assertRefused(
                        ClusterAuthorizationException.class,
                        admin.describeAcls(AclBindingFilter.ANY).values());
                assertRefused(
                        ClusterAuthorizationException.class,
                        admin.deleteAcls(List.of(AclBindingFilter.ANY)).all());
                assertRefused(
                        ClusterAuthorizationException.class,
                        admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                                        "f.mercy-2",
                                        new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 8192),
                                        "mine")))
                                .all());
                assertRefused(
                        ClusterAuthorizationException.class,
                        admin.describeUserScramCredentials().all());
            }
        }

        @Test
        void writeToTheSchemaRegistry() {
            for (Map.Entry<String, String> deed : Map.of(
                            "POST", "/subjects/org.asyndgan.schemas.MaskMessage/versions",
                            "PUT", "/config/org.asyndgan.schemas.MaskMessage",
                            "DELETE", "/subjects/org.asyndgan.schemas.MaskMessage")
                    .entrySet()) {
                assertThat(RegistryCalls.status(
                                federation.kit("mercy"), deed.getKey(), stack.proxyUrl() + deed.getValue()))
                        .as("%s %s", deed.getKey(), deed.getValue())
                        .isEqualTo(403);
            }
            assertThat(RegistryCalls.status(
                            federation.kit("mercy"),
                            "POST",
                            stack.proxyUrl() + "/subjects/x%2Fversions?normalize=true"))
                    .isEqualTo(403);
            assertThat(RegistryCalls.status(federation.kit("mercy"), "GET", stack.proxyUrl() + "/subjects"))
                    .isEqualTo(200);
            try (SchemaRegistry readable = new SchemaRegistry(link("mercy").registry())) {
                // A schema id that a site makes up must not end the reader behind the proxy.
                assertThat(readable.read(TOPICS.masks(MERCY), new byte[] {0, -1, -1, -1, -1}))
                        .isInstanceOf(Decoded.Refused.class);
                assertThat(readable.read(TOPICS.masks(MERCY), new byte[] {0, 1, 1, 1, 1}))
                        .isInstanceOf(Decoded.Refused.class);
            }
        }

        @Test
        void connectWithoutACertificateOrAsAnotherSite() {
            Map<String, Object> noCertificate = client("mercy");
            noCertificate.keySet().removeIf(name -> name.startsWith("ssl.key"));
            assertNotAuthenticated(SslAuthenticationException.class, noCertificate);

            Map<String, Object> wrongPassword = client("mercy");
            wrongPassword.computeIfPresent(
                    "sasl.jaas.config", (name, login) -> login.toString().replace(" password=\"", " password=\"x"));
            assertNotAuthenticated(SaslAuthenticationException.class, wrongPassword);

            Map<String, Object> otherName = client("mercy");
            otherName.computeIfPresent(
                    "sasl.jaas.config", (name, login) -> login.toString().replace("f.mercy", "f.mercy-2"));
            assertNotAuthenticated(SaslAuthenticationException.class, otherName);
        }

        @Test
        void connectWithASelfSignedCertificate() throws IOException {
            Path forged = folder.resolve("forged");
            Files.createDirectories(forged);
            Authority other =
                    Authority.create("AsynDGAN f", InstantSource.system().instant());
            Path identity = forged.resolve("identity.p12");
            Secrets.write(
                    identity,
                    other.issue(
                            "operator",
                            List.of(),
                            SecuredStack.LIFE,
                            InstantSource.system().instant(),
                            "forged"));
            Map<String, Object> client = client("mercy");
            client.put("ssl.keystore.location", identity.toString());
            client.put("ssl.keystore.password", "forged");
            client.put("ssl.key.password", "forged");

            assertNotAuthenticated(SslAuthenticationException.class, client);
        }

        @Test
        void useItsCertificateAloneAtTheOperatorsListener() throws Exception {
            Map<String, Object> client = client("mercy");
            client.put("bootstrap.servers", stack.adminServers);
            client.put("security.protocol", "SSL");
            client.remove("sasl.jaas.config");
            client.remove("sasl.mechanism");
            try (Admin admin = Admin.create(client)) {
                assertThat(admin.listTopics().names().get()).isEmpty();
                assertRefused(
                        ClusterAuthorizationException.class,
                        admin.describeAcls(AclBindingFilter.ANY).values());
            }
        }
    }

    @Test
    void aRevokedSiteIsOutOfAllRunsUntilItGetsANewKit() {
        SiteAnswer answer = SiteRefusal.ofAll(CHARITE, "is odd");
        try (SiteLink site = new SiteLink(link("charite"), SECOND, CHARITE)) {
            site.answer(answer, 1);

            federation.revoke(CHARITE);
            federation.provision(operator);

            assertThatThrownBy(() -> site.answer(answer, 2)).hasMessageEndingWith("(ADG-108)");
        }
        assertNotAuthenticated(SaslAuthenticationException.class, client("charite"));
        assertThat(RegistryCalls.status(federation.kit("charite"), "GET", stack.proxyUrl() + "/subjects"))
                .isEqualTo(403);
        assertThat(isRevoked(RUN)).isTrue();
        assertThat(isRevoked(SECOND)).isTrue();

        federation.add(CHARITE);
        federation.provision(operator);

        assertThat(isRevoked(RUN)).isFalse();
        try (SiteLink site = new SiteLink(link("charite"), SECOND, CHARITE)) {
            assertThat(site.answered()).isEqualTo(1);
        }
    }

    @Test
    void anOpenConnectionOfAReplacedKitDoesNotGetTheNewKitsRights() throws Exception {
        var letter = new ProducerRecord<byte[], byte[]>(TOPICS.dead(CHARITE).name(), new byte[] {1});
        try (var thief = producer("charite", Map.of())) {
            thief.send(letter).get();

            federation.add(CHARITE);
            federation.provision(operator);

            publish("charite", TOPICS.dead(CHARITE));
            assertThatThrownBy(() -> thief.send(letter).get()).hasRootCauseInstanceOf(AuthorizationException.class);
        }
    }

    @Test
    void anExpiredCertificateIsNamedByItsHolderAndWorksOnceRenewed() {
        Kit kit = Kit.read(federation.kit("segmenter"));
        Path ours = folder.resolve("federation/authority");
        Authority authority = Authority.read(ours.resolve("certificate.pem"), ours.resolve("key.pem"));
        Secrets.write(
                federation.kit("segmenter").resolve(Kit.IDENTITY),
                authority.issue(
                        kit.user(),
                        List.of(),
                        SecuredStack.LIFE,
                        Instant.parse("2020-12-20T12:00:00Z"),
                        kit.keyPassword()));
        try (var topics = new TopicProvisioner(kit.broker())) {
            assertThatThrownBy(topics::existing).hasMessageContainingAll("expired on 22 December 2020", "(ADG-110)");
        } finally {
            federation.renew();
        }

        try (var topics =
                new TopicProvisioner(Kit.read(federation.kit("segmenter")).broker())) {
            assertThat(topics.existing()).contains(TOPICS.samples().name());
        }
    }

    /** What a generator that starts now reads last about charite. */
    private static boolean isRevoked(RunSettings run) {
        List<Arrival> arrivals = gathered(run, SITES);
        return arrivals.lastIndexOf(new Arrival.Revoked(CHARITE, true))
                > arrivals.lastIndexOf(new Arrival.Revoked(CHARITE, false));
    }

    private static List<Arrival> gathered(RunSettings run, List<SiteId> sites) {
        List<Arrival> arrivals = new ArrayList<>();
        try (GeneratorLink generator = new GeneratorLink(link("generator"), run, sites)) {
            generator.gather(arrivals::add);
        }
        return arrivals;
    }

    private static void assertRefusedToRead(Topic<?> topic) {
        assertRefusedToRead("mercy", topic);
    }

    private static void assertRefusedToRead(String party, Topic<?> topic) {
        Map<String, Object> settings = client(party);
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            TopicPartition partition = new TopicPartition(topic.name(), 0);
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            assertThatThrownBy(() -> consumer.poll(Duration.ofMinutes(1)))
                    .as("reading %s", topic.name())
                    .isInstanceOf(TopicAuthorizationException.class);
        }
    }

    /** Without idempotence a refusal leaves the producer usable, so the broker decides on each topic. */
    private static void assertRefusedToWrite(String party, List<Topic<?>> topics) {
        try (var producer = producer(party, Map.of("enable.idempotence", false))) {
            for (Topic<?> topic : topics) {
                assertThatThrownBy(() -> producer.send(new ProducerRecord<>(topic.name(), 0, null, new byte[] {1}))
                                .get())
                        .as("%s writing %s", party, topic.name())
                        .hasRootCauseInstanceOf(TopicAuthorizationException.class)
                        .hasMessageContaining(topic.name());
            }
        }
    }

    private static void assertRefused(Class<? extends AuthorizationException> as, KafkaFuture<?> answer) {
        assertThatThrownBy(answer::get).isInstanceOf(ExecutionException.class).hasCauseInstanceOf(as);
    }

    private static void assertNotAuthenticated(Class<? extends Exception> as, Map<String, Object> client) {
        try (Admin admin = Admin.create(client)) {
            assertThatThrownBy(() -> admin.describeCluster().nodes().get())
                    .isInstanceOf(ExecutionException.class)
                    .hasCauseInstanceOf(as);
        }
    }

    private static KafkaProducer<byte[], byte[]> producer(String party, Map<String, Object> more) {
        Map<String, Object> settings = client(party);
        settings.putAll(more);
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    private static Map<String, Object> client(String party) {
        Map<String, Object> client = new HashMap<>(link(party).broker().client());
        client.put("bootstrap.servers", stack.broker.bootstrapServers());
        client.put("enable.metrics.push", false);
        return client;
    }

    private static LinkSettings link(String party) {
        return stack.link(party);
    }

    private static SiteManifest manifest(SiteId site) {
        return new SiteManifest(
                site, "session", Participation.JOINED, 2, 2, CopyCheckStatus.OFF, /* hasDenoiser= */ false, 0);
    }
}
