package org.asyndgan.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.asyndgan.cli.Asyndgan;
import org.asyndgan.kafka.Resources;
import org.asyndgan.localstack.LocalRegistry;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A federation as docs/deploy.md sets it up, with the centre and three sites in network namespaces of their own. The sites
 * reach nothing but the TLS listener of the broker and the registry proxy.
 */
@Tag("long")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class TwoRunsIT {

    private static final List<String> SITES = List.of("charite", "mercy", "st-mary");
    private static final String ASYNDGAN = Asyndgan.class.getName();
    private static final String SMALL = " --draft-width 4 --generator-width 4 --discriminator-width 4";
    private static final String BROKER =
            """
            process.roles=broker,controller
            node.id=1
            controller.quorum.voters=1@127.0.0.1:9099
            listeners=SITES://10.77.0.1:9093,ADMIN://127.0.0.1:9094,CONTROLLER://127.0.0.1:9099
            advertised.listeners=SITES://10.77.0.1:9093,ADMIN://127.0.0.1:9094
            ssl.keystore.location=federation/broker/identity.p12
            ssl.truststore.location=federation/broker/trust.p12
            log.dirs=kafka
            transaction.state.log.replication.factor=1
            transaction.state.log.min.isr=1
            transaction.state.log.num.partitions=1
            """;
    private static final String BROKER_LOG =
            """
            <configuration>
              <appender name="out" class="ch.qos.logback.core.ConsoleAppender"><encoder><pattern>%m%n</pattern></encoder></appender>
              <root level="INFO"><appender-ref ref="out"/></root>
            </configuration>
            """;

    @TempDir
    Path root;

    private final Resources machines = new Resources();
    private final List<Service> services = new ArrayList<>();
    private NetworkNamespace centre;

    @BeforeAll
    static void needsNamespaces() throws InterruptedException {
        boolean isAvailable = NetworkNamespace.isAvailable();
        if (!isAvailable) {
            System.out.println(
                    "SKIPPED: two runs of a federation in network namespaces: they need Linux, root and iproute2");
        }
        assumeTrue(isAvailable);
    }

    @AfterEach
    void removeNamespaces() {
        machines.close();
    }

    @Test
    void sitesThatWereStartedOnceTakePartInTwoRunsOfDifferentImageSizes() throws Exception {
        startCentre();
        List<Service> sites = new ArrayList<>();
        for (String site : SITES) {
            sites.add(startSite(site));
        }

        train("first", 16);
        train("second", 32);

        for (Service site : sites) {
            await(() -> site.log()
                            .lines()
                            .filter(line -> line.matches(".*Finished .*answers=10\\b.*"))
                            .count()
                    == 2);
            assertThat(site.process().isAlive()).as("waits for a third run").isTrue();
        }
    }

    private void startCentre() throws Exception {
        centre = machines.add(new NetworkNamespace(root.resolve("centre")));
        centre.ip("address add 10.77.0.1/32 dev lo");
        Service registry = serve(centre, "registry", Registry.class.getName(), "registry");
        run(
                ASYNDGAN,
                "provision --out federation --sites " + String.join(",", SITES)
                        + " --brokers 10.77.0.1:9093 --admin-brokers 127.0.0.1:9094 --registry https://10.77.0.1:8443");
        Files.writeString(
                centre.file("server.properties"),
                Files.readString(centre.file("federation/broker/broker.properties")) + BROKER);
        run("kafka.tools.StorageTool", "format --cluster-id q1Sh-9_ISia_zwGINzRvyQ --config server.properties");
        Files.writeString(centre.file("logback-broker.xml"), BROKER_LOG);
        Service broker = serve(
                centre, "broker", "-Dlogback.configurationFile=logback-broker.xml kafka.Kafka", "server.properties");
        Service proxy = serve(
                centre,
                "proxy",
                ASYNDGAN,
                "registry-proxy --kit federation/registry-proxy --registry http://127.0.0.1:8081/apis/ccompat/v7 --listen 10.77.0.1:8443");
        await(() -> registry.log().contains("listens")
                && proxy.log().contains("Proxying")
                && broker.log().contains("Kafka Server started"));
        run(ASYNDGAN, "provision --out federation");
    }

    private Service startSite(String name) throws Exception {
        NetworkNamespace site = machines.add(new NetworkNamespace(root.resolve(name)));
        centre.connect(site, SITES.indexOf(name) + 1);
        Files.move(centre.file("federation/kits/" + name), site.file("kit"));
        Squares.write(site.file("data"), 32, 10, new SplittableRandom(name.hashCode()));
        return serve(
                site, "site", ASYNDGAN, "site --kit kit --data data --accept=all --approval DANGEROUSLY_UNCHECKED");
    }

    /** In sync mode each step needs a gradient of every site. */
    private void train(String name, int size) throws Exception {
        run(
                ASYNDGAN,
                "generator --kit federation/kits/generator --run " + name + " --mode sync --steps 10 --image-size "
                        + size + SMALL);
        run(ASYNDGAN, "dataset --kit federation/kits/segmenter --out " + name);

        try (Stream<Path> files = Files.list(centre.file(name + "/imagesTr"))) {
            assertThat(files).isNotEmpty().allSatisfy(file -> assertThat(
                            ImageIO.read(file.toFile()).getWidth())
                    .as("the width of the real pictures")
                    .isEqualTo(32));
        }
        assertThat(centre.file(name + "/README.md")).content().contains("at most " + size + " pixels per side");
    }

    private Service serve(NetworkNamespace machine, String name, String main, String arguments) throws IOException {
        Service service = new Service(machine, name, machine.java(name, main, arguments));
        services.add(service);
        return service;
    }

    private void run(String main, String arguments) throws IOException {
        Process command = centre.java("command", main, arguments);
        await(() -> !command.isAlive());
        assertThat(command.exitValue())
                .as("%s%n%s", arguments, centre.log("command"))
                .isZero();
    }

    /** Fails with its log as soon as a service has ended. */
    private void await(Callable<Boolean> condition) {
        Awaitility.await()
                .forever()
                .failFast(() -> services.forEach(service ->
                        assertThat(service.process().isAlive()).as(service::log).isTrue()))
                .until(condition);
    }

    private record Service(NetworkNamespace machine, String name, Process process) {

        String log() {
            return machine.log(name);
        }
    }

    /** The schema registry on port 8081, until its standard input is closed. */
    static final class Registry {

        private Registry() {}

        public static void main(String[] folder) throws IOException {
            try (LocalRegistry registry = new LocalRegistry(Path.of(folder[0]).toAbsolutePath(), 8081)) {
                registry.start();
                System.out.println("The registry listens on " + registry.url());
                System.in.transferTo(System.out);
            }
        }
    }
}
