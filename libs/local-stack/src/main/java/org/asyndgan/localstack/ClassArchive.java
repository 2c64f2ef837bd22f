package org.asyndgan.localstack;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * A class data sharing (CDS) archive: child JVMs map their libraries' classes instead of parsing and verifying them.
 *
 * <p>An archive is valid for one JVM and one list of jars. It is built from the class list that
 * {@code infra/record-classes} recorded, and pays off after about ten starts. Child JVMs also run without it.
 */
public final class ClassArchive {

    private final Path folder;
    private final List<String> libraries;
    private final List<String> classPath;

    ClassArchive(Path folder, List<String> libraries, List<String> classPath) {
        this.folder = folder;
        this.libraries = libraries;
        this.classPath = classPath;
    }

    /** Returns the archive for this JVM's class path, excluding the project's own jars, which change too often. */
    public static ClassArchive ofWorkers() {
        List<String> all = List.of(System.getProperty("java.class.path").split(File.pathSeparator, -1));
        List<String> libraries = all.stream()
                .filter(entry -> entry.endsWith(".jar") && !entry.contains("/target/"))
                .toList();
        Path registry = RegistryHome.runner().toAbsolutePath().getParent();
        return new ClassArchive(registry.resolveSibling("archives"), libraries, all);
    }

    /** Returns the child's class path, which must start with the archived jars. */
    public String classPath() {
        return Stream.concat(libraries.stream(), classPath.stream())
                .distinct()
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** Returns the child's JVM flags; empty if the archive does not exist yet. */
    public List<String> flags() {
        Path archive = file();
        // ./asyndgan picks the most recently used archive for its own JVM.
        archive.toFile().setLastModified(System.currentTimeMillis());
        return Files.exists(archive) ? List.of("-XX:SharedArchiveFile=" + archive, "-Xlog:disable") : List.of();
    }

    /** Builds the archive if it is missing, which takes up to a minute. An interrupt leaves no partial file. */
    public void make() {
        try {
            if (!Files.exists(file())) {
                dump(file());
            }
        } catch (IOException e) {
            // The archive is optional: child JVMs can start without it.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Path file() {
        return folder.resolve("libraries-" + key() + ".jsa");
    }

    private String key() {
        List<String> jars = libraries.stream()
                .map(File::new)
                .map(jar -> jar + " " + jar.length() + " " + jar.lastModified())
                .toList();
        return Integer.toHexString(
                Objects.hash(System.getProperty("java.home"), Runtime.version().toString(), jars));
    }

    private void dump(Path archive) throws IOException, InterruptedException {
        Path classes = Files.createTempFile(Files.createDirectories(folder), "libraries", ".classes");
        Path partial = Path.of(classes + ".partial");
        try (InputStream list = new GZIPInputStream(ClassArchive.class.getResourceAsStream("libraries.classes.gz"))) {
            Files.write(classes, list.readAllBytes());
            Process dump = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-Xshare:dump",
                            "-Xmx1g",
                            "-XX:SharedClassListFile=" + classes,
                            "-XX:SharedArchiveFile=" + partial,
                            "-cp",
                            String.join(File.pathSeparator, libraries))
                    .redirectErrorStream(true)
                    .redirectOutput(folder.resolve("libraries.log").toFile())
                    .start();
            try {
                if (dump.waitFor() == 0) {
                    Files.move(partial, archive, StandardCopyOption.ATOMIC_MOVE);
                }
            } finally {
                dump.destroyForcibly().onExit().join();
            }
        } finally {
            Files.deleteIfExists(classes);
            Files.deleteIfExists(partial);
        }
    }
}
