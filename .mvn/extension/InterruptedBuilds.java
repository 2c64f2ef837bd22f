package org.asyndgan.build;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.inject.Named;
import javax.inject.Singleton;
import org.apache.maven.execution.ProjectExecutionEvent;
import org.apache.maven.execution.ProjectExecutionListener;

/**
 * Deletes a module's output if its last build was interrupted.
 *
 * <p>Maven's plugins compare only modification times, so they would take a half-written jar for a finished one. The file
 * {@code target.unfinished} exists while a module is built. Its lock tells a running build from one that has died.
 */
@Named
@Singleton
public final class InterruptedBuilds implements ProjectExecutionListener {

    private final Map<Path, FileChannel> markers = new ConcurrentHashMap<>();

    @Override
    public void beforeProjectExecution(ProjectExecutionEvent event) {
        if (event.getProject().getPackaging().equals("pom")) {
            return;
        }
        Path marker = marker(event);
        boolean wasUnfinished = Files.exists(marker);
        try {
            var channel = FileChannel.open(marker, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            markers.put(marker, channel);
            if (channel.tryLock() != null && wasUnfinished && Files.exists(output(event))) {
                deleteTree(output(event));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void beforeProjectLifecycleExecution(ProjectExecutionEvent event) {}

    @Override
    public void afterProjectExecutionSuccess(ProjectExecutionEvent event) {
        removeMarker(event);
    }

    @Override
    public void afterProjectExecutionFailure(ProjectExecutionEvent event) {
        removeMarker(event);
    }

    private void removeMarker(ProjectExecutionEvent event) {
        try (FileChannel channel = markers.remove(marker(event))) {
            if (channel != null) {
                Files.deleteIfExists(marker(event));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void deleteTree(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private static Path output(ProjectExecutionEvent event) {
        return Path.of(event.getProject().getBuild().getDirectory());
    }

    private static Path marker(ProjectExecutionEvent event) {
        return Path.of(output(event) + ".unfinished");
    }
}
