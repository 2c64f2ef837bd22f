package org.asyndgan.generator.algorithm.mask;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.asyndgan.base.Seed;
import org.asyndgan.fixture.UnpaddedMasks;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runtime.checkpoint.ScratchFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MaskLibraryTest {

    private static final SiteId MERCY = new SiteId("mercy");
    private static final RunSettings RUN = RunSettings.DEFAULT.with("image.size", 8);

    private final MaskLibrary library = new MaskLibrary(RUN);

    @TempDir
    private Path folder;

    @Test
    void choosesOnTheHeapLikeASortedMapOfTheLatestMasks() {
        compareWithSortedMap();
    }

    @Test
    void choosesOnDiskLikeASortedMapOfTheLatestMasksAndLeavesNoFile() {
        ScratchFile file = library.storeIn(folder);
        try (file) {
            compareWithSortedMap();
            assertThat(folder).isEmptyDirectory();
        }
    }

    private void compareWithSortedMap() {
        SplittableRandom random = new SplittableRandom(1);
        List<SharedMask> shared = new ArrayList<>();
        for (int i = 0; i < 600; i++) {
            // Ids repeat, have up to 200 characters as on the wire, and need not be valid Unicode.
            int id = random.nextInt(300);
            shared.add(UnpaddedMasks.of(MERCY, id + "\ud800".repeat(id % 198), noise(8, i)));
            library.add(shared.get(i), 2L * i);
            library.add(UnpaddedMasks.of(new SiteId("north"), "other", noise(8, -i)), i);
            library.add(shared.get(i / 2), 2L * (i / 2));
        }

        for (int count : new int[] {400, 400, 7, 600}) {
            TreeMap<String, LabelMap> expected = new TreeMap<>();
            shared.subList(0, count).forEach(mask -> expected.put(mask.id(), mask.labels()));
            List<String> ids = List.copyOf(expected.keySet());
            library.freeze(MERCY, 2L * count - 1);

            assertThat(library.count(MERCY)).isEqualTo(ids.size());
            for (int sequence : new int[] {0, 1, 40, 2, 0}) {
                List<MaskUse> uses = library.choose(new BatchId(MERCY, sequence), 100);
                for (int row = 0; row < 100; row++) {
                    int use = 100 * sequence + row;
                    Seed pass = new Seed(RUN.seed()).at("mask").at("mercy").at(use / ids.size());
                    String id = ids.get(pass.permutation(ids.size())[use % ids.size()]);
                    assertThat(uses.get(row).mask()).isEqualTo(id);
                    assertThat(library.labels(MERCY, new MaskUse(id, 0))).isEqualTo(expected.get(id));
                }
            }
        }
        assertThat(library.received(MERCY)).isEqualTo(library.count(MERCY));
        assertThatThrownBy(() -> library.freeze(MERCY, 2)).hasMessageContaining("ADG-304");
    }

    @Test
    void namesAFolderThatCannotBeWritten() throws IOException {
        Path file = Files.createFile(folder.resolve("file"));

        assertThatThrownBy(() -> library.storeIn(file)).hasMessageContainingAll("ADG-112", file.toString());
    }

    @Test
    @Tag("long")
    @Tag("workers")
    void holdsFourTimesMoreMasksThanFitItsHeap() throws Exception {
        assertThat(exitCodeWithSmallHeap(20, 256)).isZero();
    }

    @Test
    @Tag("long")
    @Tag("workers")
    void holdsAHundredThousandMasksOfAHundredSitesInAHeapOf32MiB() throws Exception {
        assertThat(exitCodeWithSmallHeap(1000, 32)).isZero();
    }

    private int exitCodeWithSmallHeap(int masksPerSite, int side) throws Exception {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx32m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        HundredSites.class.getName(),
                        folder.toString(),
                        Integer.toString(masksPerSite),
                        Integer.toString(side))
                .inheritIO()
                .start()
                .waitFor();
    }

    private static LabelMap noise(int side, long seed) {
        byte[] pixels = new byte[side * side];
        new SplittableRandom(seed).nextBytes(pixels);
        for (int p = 0; p < pixels.length; p++) {
            pixels[p] &= 127;
        }
        return LabelMap.adopt(side, side, 128, pixels);
    }

    /** Stores random masks with ids of the maximum length, and reads a batch of every site back. */
    static final class HundredSites {

        public static void main(String[] arguments) {
            int masks = Integer.parseInt(arguments[1]);
            int side = Integer.parseInt(arguments[2]);
            MaskLibrary library = new MaskLibrary(RUN.with("image.size", side));
            library.storeIn(Path.of(arguments[0]));
            for (int i = 0; i < 100 * masks; i++) {
                library.add(
                        UnpaddedMasks.of(new SiteId("s" + i % 100), "%0200d".formatted(i), noise(side, i)), i / 100);
            }
            for (int i = 0; i < 100; i++) {
                SiteId site = new SiteId("s" + i);
                library.freeze(site, masks);
                assertThat(library.count(site)).isEqualTo(masks);
                for (MaskUse use : library.choose(new BatchId(site, i), 4)) {
                    assertThat(library.labels(site, new MaskUse(use.mask(), 0)))
                            .isEqualTo(noise(side, Integer.parseInt(use.mask())));
                }
            }
        }
    }
}
