package org.asyndgan.kafka.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.asyndgan.base.format.Json;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.kafka.SharedStack;
import org.asyndgan.kafka.link.TestRun;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An independent Schema Registry client in another language reads our records. */
@Tag("long")
@Tag("tools")
class OtherLanguageIT {

    private static final Path SCRIPT = Path.of("src/test/node");
    private static final Path INSTALLED = Path.of("target/node");

    @Test
    void nodeReadsAMask() throws Exception {
        installOrSkip();
        SiteId mercy = new SiteId("mercy");
        byte[] labels = new byte[64 * 64];
        labels[1] = 1;
        String value;
        try (var registry = new SchemaRegistry(SharedStack.registry())) {
            registry.register();
            var mask = TestRun.mask(mercy, "m-1", LabelMap.adopt(64, 64, 2, labels));
            value = Base64.getEncoder()
                    .encodeToString(registry.write(new Topics("f", RunSettings.DEFAULT).masks(mercy), mask));
        }

        var decoded = run(List.of("node", "decode.js", SharedStack.registry().url(), value));

        var json = Json.MAPPER;
        assertThat(decoded.status).as(decoded.printed).isZero();
        assertThat(json.readTree(decoded.printed))
                .isEqualTo(json.readTree(
                        "{\"id\":\"m-1\",\"labels\":{\"size\":64,\"classes\":2,\"data\":{\"type\":\"Buffer\",\"data\":"
                                + Arrays.toString(labels)
                                + "}},\"slice\":null,\"incomplete\":[],\"unknown\":null,"
                                + "\"fieldOfView\":{\"height\":64,\"width\":64,\"sourceHeight\":64,\"sourceWidth\":64},"
                                + "\"commonSize\":true,\"greySite\":false,"
                                + "\"patients\":[{\"shown\":5,\"annotated\":5,\"complete\":5},"
                                + "{\"shown\":5,\"annotated\":5,\"complete\":5}]}"));
    }

    private static void installOrSkip() throws Exception {
        Files.createDirectories(INSTALLED);
        for (var name : List.of("package.json", "package-lock.json", "decode.js")) {
            Files.copy(SCRIPT.resolve(name), INSTALLED.resolve(name), StandardCopyOption.REPLACE_EXISTING);
        }
        if (Files.isDirectory(INSTALLED.resolve("node_modules/@kafkajs/confluent-schema-registry"))) {
            return;
        }
        String problem;
        try {
            var install = run(List.of("npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund"));
            problem = install.status == 0 ? null : "npm ci ended with " + install.status;
        } catch (IOException e) {
            problem = e.getMessage();
        }
        if (problem != null) {
            System.out.println("SKIPPED: a Node client decodes our records: " + problem);
        }
        assumeTrue(problem == null, problem);
    }

    private static Ended run(List<String> command) throws IOException, InterruptedException {
        var output = Files.createTempFile(Path.of("target"), "node", ".out");
        var process = new ProcessBuilder(command)
                .directory(INSTALLED.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        if (!process.waitFor(2, TimeUnit.MINUTES)) {
            process.destroyForcibly();
            return new Ended(-1, command.get(0) + " did not end within 2 minutes");
        }
        return new Ended(process.exitValue(), Files.readString(output));
    }

    private record Ended(int status, String printed) {}
}
