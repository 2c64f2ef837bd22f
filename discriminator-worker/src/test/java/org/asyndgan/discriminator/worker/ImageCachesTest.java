package org.asyndgan.discriminator.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.asyndgan.base.LockFile;
import org.asyndgan.discriminator.approval.AuditEntry;
import org.asyndgan.discriminator.approval.AuditEvent;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.discriminator.approval.SiteDecisions;
import org.asyndgan.discriminator.approval.SiteLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageCachesTest {

    @Test
    void discardsWhatStoppedWorkersHaveLeftOnceNoRunNeedsIt(@TempDir Path state) throws IOException {
        var log = new AuditLog(state, "mercy");
        log.append(AuditEntry.of(AuditEvent.SEEN, AuditEntry.WORKER, "").about("open", "abc"));
        Path folder = state.resolve("image-cache");
        for (String cache :
                List.of("mercy", "mercy.run-open", "mercy.run-gone", "mercy.run-next", "mercy.dry-run", "mercy-west")) {
            Files.createFile(Files.createDirectories(folder.resolve(cache)).resolve("image"));
        }
        var caches = new ImageCaches(log);

        try (var _ = LockFile.shared(log.layout().of(SiteLayout.Part.LOCK))) {
            caches.discardUnused(Optional.empty());
        }
        assertThat(folder.toFile().list()).as("while a worker runs").hasSize(6);

        caches.discardUnused(Optional.of("next"));
        assertThat(folder.toFile().list())
                .containsExactlyInAnyOrder("mercy", "mercy.run-open", "mercy.run-next", "mercy-west");

        new SiteDecisions(log).decline("open", "Ada", "");
        caches.discardUnused(Optional.empty());
        assertThat(folder.toFile().list()).containsExactly("mercy-west");
    }
}
