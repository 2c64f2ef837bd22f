package org.asyndgan.discriminator.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.asyndgan.base.Sha256;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.fixture.TinySites;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.HeldOut;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.protocol.SiteId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredSplitTest {

    @TempDir
    Path root;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noAddedPatientMovesAnotherBetweenTrainingAndTest(boolean purges) throws IOException {
        var log = new AuditLog(root, "mercy");
        Path data = root.resolve("data");
        var files = new ApprovedFiles(root.resolve("lists"), data, StoredSplit.in(root, "mercy"), Sha256::ofFile, log);
        var random = new SplittableRandom(1);
        Map<String, Split> before = Map.of();

        for (int patient = 0; patient < 30; patient++) {
            TinySites.write(data.resolve("images/" + patient + ".png"), 16, 16, (y, x) -> random.nextInt(256));
            TinySites.write(data.resolve("labels/" + patient + ".png"), 16, 16, (y, x) -> x < 8 ? 255 : 0);
            SiteFolder site = files.open(files.current());
            StoredSplit.in(root, "mercy").add(site);
            if (purges && patient % 4 == 1) {
                SitePurge.run(log, "Ada", _ -> {});
            }
            Map<String, Split> now = StoredSplit.in(root, "mercy").of(site.cases());
            assertThat(now).hasSize(patient + 1).containsAllEntriesOf(before);
            before = now;
        }

        assertThat(Collections.frequency(before.values(), Split.TEST)).isEqualTo(6);
    }

    @Test
    void aPurgeKeepsTheSplitWithoutNamesAndOnlyForTheSameSecret() throws IOException {
        Path data = root.resolve("data");
        for (String name : List.of("meier", "okafor")) {
            TinySites.write(data.resolve("images/" + name + ".png"), 16, 16, (y, x) -> name.charAt(0) * x * y % 256);
            TinySites.write(data.resolve("labels/" + name + ".png"), 16, 16, (y, x) -> x < 8 ? 255 : 0);
        }
        Path state = Files.createDirectory(root.resolve("state"));
        Files.writeString(state.resolve("site-mercy.split"), "{\"meier\":\"TRAIN\"}");
        StoredSplit split = StoredSplit.in(state, "mercy");

        SitePurge.run(new AuditLog(state, "mercy"), "Ada", _ -> {});

        try (Stream<Path> kept = Files.list(state)) {
            assertThat(kept).allSatisfy(file -> assertThat(file).content().doesNotContain("meier"));
        }
        SiteFolder evaluated = SiteFolder.open(data, HeldOut.allNew((_, cases) -> split.of(cases)));
        assertThat(evaluated.cases(Split.TEST)).extracting(CaseFiles::name).containsExactly("okafor");

        SiteSecret.write(state, new SiteId("mercy"), new byte[32]);
        assertThatThrownBy(() -> split.of(evaluated.cases())).hasMessageContainingAll("another secret", "ADG-511");
    }
}
