package org.asyndgan.localstack;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;

/**
 * Locates the unpacked registry distribution.
 *
 * <p>The build unpacks it into {@code libs/local-stack/target/registry}; an installation may have it as {@code registry}
 * next to its jar folder. The search proceeds upwards from the location of this class.
 */
final class RegistryHome {

    /** System property that overrides the search. */
    static final String PROPERTY = "asyndgan.registry.home";

    private RegistryHome() {}

    /**
     * Returns the registry's launcher jar.
     *
     * @throws CodedException if the jar cannot be found
     */
    static Path runner() {
        var named = System.getProperty(PROPERTY);
        var found = named != null ? runnerIn(Path.of(named)) : runnerAbove(classes());
        return found.orElseThrow(() -> new CodedException(
                ErrorCode.REGISTRY_MISSING,
                "The schema registry's jar was not found "
                        + (named != null ? "in " + named : "above " + classes())
                        + ". Build it with ./mvnw -DskipTests package, or specify its folder with -D" + PROPERTY
                        + "."));
    }

    /** Returns the jar or directory from which this class was loaded. */
    static Path classes() {
        try {
            return Path.of(RegistryHome.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Optional<Path> runnerAbove(Path start) {
        return Stream.iterate(start.getParent(), folder -> folder != null, Path::getParent)
                .flatMap(folder ->
                        Stream.of(folder.resolve("registry"), folder.resolve("libs/local-stack/target/registry")))
                .flatMap(folder -> runnerIn(folder).stream())
                .findFirst();
    }

    private static Optional<Path> runnerIn(Path folder) {
        try (var files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().endsWith("-runner.jar"))
                    .findFirst();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
