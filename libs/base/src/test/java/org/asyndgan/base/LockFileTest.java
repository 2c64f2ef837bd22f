package org.asyndgan.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LockFileTest {

    @TempDir
    Path folder;

    @Test
    void anExclusiveLockNeedsAllOtherHoldersToHaveClosed() throws IOException {
        Path path = folder.resolve("lock");
        LockFile first = LockFile.shared(path);
        LockFile second = LockFile.shared(path);

        first.close();
        assertThat(LockFile.tryExclusive(path)).isEmpty();

        second.close();
        LockFile exclusive = LockFile.tryExclusive(path).orElseThrow();
        try (exclusive) {
            assertThat(LockFile.tryExclusive(path)).isEmpty();
        }
    }
}
