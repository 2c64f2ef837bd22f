package org.asyndgan.discriminator.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.SplittableRandom;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.fixture.TinySites;
import org.asyndgan.imaging.dataset.CaseCache;
import org.asyndgan.imaging.dataset.Split;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredSplitTest {

    @TempDir
    Path root;

    @Test
    void noAddedPatientMovesAnotherBetweenTrainingAndTest() throws IOException {
        Path data = root.resolve("data");
        var files = new ApprovedFiles(data, new CaseCache(root.resolve("cache")), new AuditLog(root, "mercy"));
        var random = new SplittableRandom(1);
        Map<String, Split> before = Map.of();

        for (int patient = 0; patient < 30; patient++) {
            TinySites.write(data.resolve("images/" + patient + ".png"), 16, 16, (y, x) -> random.nextInt(256));
            TinySites.write(data.resolve("labels/" + patient + ".png"), 16, 16, (y, x) -> x < 8 ? 255 : 0);
            StoredSplit.in(root, "mercy").add(files.open(files.current()));
            Map<String, Split> now = StoredSplit.in(root, "mercy").read();
            assertThat(now).containsAllEntriesOf(before);
            before = now;
        }

        assertThat(Collections.frequency(before.values(), Split.TEST)).isEqualTo(6);
    }
}
