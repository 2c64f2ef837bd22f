package org.asyndgan.imaging.patients;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.output.PngFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GroupCacheTest {

    @TempDir
    private Path folder;

    private int computations;

    @Test
    void groupsAgainOnlyIfAPictureHasChangedOrTheEntryIsDamaged() throws IOException {
        for (String kind : List.of("images", "labels")) {
            for (int i = 0; i < 5; i++) {
                PngFile.write(
                        Files.createDirectories(folder.resolve("mercy/" + kind)).resolve(i + ".png"),
                        new SplittableRandom(i).ints(256, 0, 255).toArray(),
                        1,
                        16,
                        16);
            }
        }
        List<CaseFiles> cases = SiteFolder.open(folder.resolve("mercy")).cases(Split.TRAIN);

        List<CaseFiles> first = grouped(cases);
        assertThat(grouped(cases)).isEqualTo(first).isNotEqualTo(cases);
        assertThat(computations).isEqualTo(1);

        Files.writeString(Listing.all(folder.resolve("cache")).get(0), "0");
        assertThat(grouped(cases)).isEqualTo(first);
        Files.writeString(cases.get(1).image(), "another picture");
        grouped(cases);
        assertThat(computations).isEqualTo(3);
    }

    private List<CaseFiles> grouped(List<CaseFiles> cases) {
        return new GroupCache(folder.resolve("cache"), () -> Instant.MAX).grouped(cases, all -> {
            computations++;
            return all.stream().map(files -> files.inGroup(all.get(0).group())).toList();
        });
    }
}
