package org.asyndgan.discriminator.worker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.LockFile;
import org.asyndgan.discriminator.approval.AuditEntry;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.discriminator.approval.SiteHistory;
import org.asyndgan.discriminator.approval.SiteLayout;
import org.asyndgan.imaging.prepared.CaseCache;
import org.slf4j.LoggerFactory;

/** The caches of real images in a site's state folder. A cache's name is that of its site, followed by nothing or by a dot. */
public record ImageCaches(AuditLog log) {

    private static final String OF_RUN = ".run-";

    /** The cache of a worker that serves all runs, or only one. Such workers may run at the same time. */
    CaseCache ofWorker(Optional<String> onlyRun) {
        return new CaseCache(path(onlyRun));
    }

    private Path path(Optional<String> onlyRun) {
        return SiteLayout.imageCaches(log.layout().state())
                .resolve(log.site() + onlyRun.map(OF_RUN::concat).orElse(""));
    }

    List<Path> all() throws IOException {
        Path folder = SiteLayout.imageCaches(log.layout().state());
        if (Files.notExists(folder)) {
            return List.of();
        }
        try (Stream<Path> caches = Files.list(folder)) {
            return caches.filter(cache -> (cache.getFileName() + ".").startsWith(log.site() + "."))
                    .sorted()
                    .toList();
        }
    }

    /**
     * Deletes what stopped or killed workers have cached for runs that need no images any more. Does nothing while a
     * worker runs, which looks after its own cache.
     *
     * @param starting the only run of a worker that is about to start. A local run has filled its caches in advance
     */
    public void discardUnused(Optional<String> starting) {
        try {
            Optional<LockFile> lock = all().isEmpty()
                    ? Optional.empty()
                    : LockFile.tryExclusive(log.layout().of(SiteLayout.Part.LOCK));
            if (lock.isPresent()) {
                try (var _ = lock.get()) {
                    all().stream()
                            .filter(cache -> !isNeeded(cache.getFileName().toString(), starting))
                            .forEach(cache -> new CaseCache(cache).discard());
                }
            }
        } catch (IOException e) {
            LoggerFactory.getLogger(ImageCaches.class)
                    .warn("Cannot look for unused cached images because={}", FileErrors.reason(e));
        }
    }

    private boolean isNeeded(String cache, Optional<String> starting) {
        SiteHistory history = log.history();
        Stream<String> open = history.openRuns().stream().map(AuditEntry::run).filter(history::needsImages);
        if (cache.equals(log.site())) {
            return open.findAny().isPresent();
        }
        return Stream.concat(open, starting.stream())
                .flatMap(run -> Stream.of(OF_RUN + run, ".command-" + run))
                .anyMatch(suffix -> cache.equals(log.site() + suffix));
    }
}
