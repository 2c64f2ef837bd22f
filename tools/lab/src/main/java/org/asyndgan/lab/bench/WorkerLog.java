package org.asyndgan.lab.bench;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The part of a log file that one start of a worker has written, from the byte offset {@code from} on. */
record WorkerLog(Path path, long from) {

    private static final String SERVING = "Serving /health and /prometheus url=";

    List<String> lines() {
        try (InputStream file = Files.newInputStream(path)) {
            file.skipNBytes(from);
            // Decodes leniently, so that library output in another encoding does not hide the rest.
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank())
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    Optional<URI> endpoint() {
        return lines().stream()
                .filter(line -> line.contains(SERVING))
                .reduce((earlier, later) -> later)
                .map(line -> URI.create(
                        line.substring(line.indexOf(SERVING) + SERVING.length()).strip()));
    }
}
