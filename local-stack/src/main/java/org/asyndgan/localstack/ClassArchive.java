package org.asyndgan.localstack;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * A class data sharing (CDS) archive: child JVMs map their libraries' classes instead of parsing and verifying them.
 *
 * <p>An archive matches one JVM and one list of jars. It is made on first use, from a class list that {@code
 * infra/record-classes} has recorded. If it cannot be made, as in a read-only installation, children start without it.
 */
public final class ClassArchive {

    private static final Set<Path> TRIED = ConcurrentHashMap.newKeySet();

    private final Path folder;
    private final String name;
    private final List<String> libraries;
    private final List<String> classPath;

    ClassArchive(Path folder, String name, List<String> libraries, List<String> classPath) {
        this.folder = folder;
        this.name = name;
        this.libraries = libraries;
        this.classPath = classPath;
    }

    /** Makes the missing archives in parallel, which is faster than each on its first use. */
    public static void makeAll() {
        var registry = CompletableFuture.runAsync(ofRegistry()::flags);
        ofWorkers().flags();
        registry.join();
    }

    /** For children with this JVM's class path. The build's own jars are not archived: they change too often. */
    public static ClassArchive ofWorkers() {
        List<String> all = List.of(System.getProperty("java.class.path").split(File.pathSeparator, -1));
        List<String> libraries = all.stream()
                .filter(entry -> entry.endsWith(".jar") && !entry.contains("/target/"))
                .toList();
        return new ClassArchive(besideRegistry(), "libraries", libraries, all);
    }

    static ClassArchive ofRegistry() {
        List<String> runner = List.of(RegistryHome.runner().toString());
        return new ClassArchive(
                besideRegistry(),
                "registry",
                runner,
                List.of(RegistryHome.classes().toString()));
    }

    private static Path besideRegistry() {
        return RegistryHome.runner().toAbsolutePath().getParent().resolveSibling("archives");
    }

    /** The child's class path, which must begin with the archived jars. */
    public String classPath() {
        return Stream.concat(libraries.stream(), classPath.stream())
                .distinct()
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** The child's JVM flags. Blocks for some seconds if the archive has to be made. */
    public List<String> flags() {
        Path archive = folder.resolve(name + "-" + key() + ".jsa");
        try {
            if (!Files.exists(archive) && TRIED.add(archive)) {
                dump(archive);
            }
        } catch (IOException notWritable) {
            return List.of();
        }
        // ./asyndgan takes the newest archive for its own JVM.
        archive.toFile().setLastModified(System.currentTimeMillis());
        return Files.exists(archive) ? List.of("-XX:SharedArchiveFile=" + archive, "-Xlog:disable") : List.of();
    }

    private String key() {
        List<String> jars = libraries.stream()
                .map(File::new)
                .map(jar -> jar + " " + jar.length() + " " + jar.lastModified())
                .toList();
        return Integer.toHexString(
                Objects.hash(System.getProperty("java.home"), Runtime.version().toString(), jars));
    }

    private void dump(Path archive) throws IOException {
        Path classes = Files.createTempFile(Files.createDirectories(folder), name, ".classes");
        Path partial = Path.of(classes + ".partial");
        try (InputStream list = new GZIPInputStream(ClassArchive.class.getResourceAsStream(name + ".classes.gz"))) {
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
                    .redirectOutput(folder.resolve(name + ".log").toFile())
                    .start();
            if (dump.onExit().join().exitValue() == 0) {
                Files.move(partial, archive, StandardCopyOption.ATOMIC_MOVE);
            }
        } finally {
            Files.deleteIfExists(classes);
            Files.deleteIfExists(partial);
        }
    }
}
