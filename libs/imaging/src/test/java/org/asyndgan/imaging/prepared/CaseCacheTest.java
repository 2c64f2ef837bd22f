package org.asyndgan.imaging.prepared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.inspect.CaseFacts;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.inspect.SiteSurvey;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.labels.LabelMapping;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.output.PngFile;
import org.asyndgan.imaging.scan.DatasetSettings;
import org.asyndgan.imaging.scan.Modality;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CaseCacheTest {

    private static final ClassTable CLASSES = new ClassTable(List.of(0, 1, 2));
    private static final DatasetSettings SETTINGS = DatasetSettings.resized(16, Modality.RGB);

    /** All files look old, so their hashes are remembered. */
    private static final InstantSource LATER = InstantSource.offset(InstantSource.system(), Duration.ofDays(1));

    @TempDir
    Path folder;

    private final List<String> decoded = new CopyOnWriteArrayList<>();
    private CaseCache cache;
    private String failsAt = "";

    @BeforeEach
    void writeSite() {
        for (String name : List.of("a", "b", "c", "d", "e")) {
            var random = new SplittableRandom(name.hashCode());
            PngFile.write(
                    folder.resolve("site/images/" + name + ".png"),
                    random.ints(3 * 16 * 24, 0, 256).toArray(),
                    3,
                    16,
                    24);
            PngFile.write(
                    folder.resolve("site/labels/" + name + ".png"),
                    random.ints(16 * 24, 0, 3).toArray(),
                    1,
                    16,
                    24);
        }
        restart();
    }

    @Test
    void givesTheSameSamplesAfterARestartWithoutDecodingAFile() {
        SiteDataset expected = Preparation.of(site(), CLASSES, SETTINGS).onHeap();
        load(site(), SETTINGS);
        restart();

        SiteDataset cached = load(site(), SETTINGS);

        assertThat(decoded).isEmpty();
        assertThat(cached.fingerprint()).isEqualTo(expected.fingerprint());
        assertThat(cached.testSamples()).isNotEmpty().isEqualTo(expected.testSamples());
        Crop patch = new Crop(3, 5, 8);
        assertThat(cached.eightBitSample(2, 7, patch))
                .isEqualTo(expected.sample(2, 7).cropped(patch).inEightBits());
    }

    @Test
    void anotherCacheUsesTheSharedEntriesAlsoAfterTheFirstIsDiscarded() {
        SiteDataset expected = Preparation.of(site(), CLASSES, SETTINGS).onHeap();
        load(site(), SETTINGS);
        var other = new CaseCache(folder.resolve("other"), 0, LATER);

        cache.shareWith(other);
        cache.discard();
        cache = other;

        assertThat(load(site(), SETTINGS).testSamples()).isEqualTo(expected.testSamples());
        assertThat(decoded).isEmpty();
    }

    @Test
    void givesTheSameInspectionAsTheFiles() {
        DatasetSummary expected = DatasetSummary.of(new DatasetFolder(folder, List.of(site())));

        Preparation preparation = Preparation.of(site(), CLASSES, SETTINGS);
        preparation.cachedIn(cache, CaseFacts.FOR_LATER);
        var survey = new SiteSurvey(site(), preparation.labels());

        preparation.cachedIn(cache, new CaseSurvey<>(CaseFacts.class, _ -> fail("decoded again"), survey::add));

        assertThat(survey.summary(CLASSES).sites()).usingRecursiveComparison().isEqualTo(expected.sites());
    }

    @Test
    void measuresAgainWhatWasCachedForAnotherSurvey() {
        Preparation preparation = Preparation.of(site(), CLASSES, SETTINGS);
        preparation.cachedIn(cache, CaseSurvey.NONE);
        List<Integer> widths = new ArrayList<>();

        preparation.cachedIn(
                cache,
                new CaseSurvey<>(
                        CaseFacts.class,
                        CaseFacts::of,
                        (_, facts) -> widths.add(facts.grid().width())));

        assertThat(widths).containsExactly(24, 24, 24, 24, 24);
    }

    @Test
    void resumesAfterTheLastFinishedCase() throws IOException {
        failsAt = "d";
        assertThatThrownBy(() -> load(site(), SETTINGS)).hasMessage("killed");
        Files.writeString(entries().get(0).resolveSibling("unfinished.new"), "half");
        restart();

        load(site(), SETTINGS);

        // Another thread may have finished the next case before the failure.
        assertThat(decoded).contains("d").isSubsetOf("d", "e");
        assertThat(entries()).hasSize(5);
    }

    @Test
    void noticesChangedVoxelsBesideAHeaderDespiteEqualSizeAndTime() throws IOException {
        for (String kind : List.of("images", "labels")) {
            Files.writeString(
                    folder.resolve("site/" + kind + "/f.mhd"),
                    "NDims = 3\nDimSize = 16 16 2\nElementType = MET_UCHAR\nElementDataFile = f.raw\n");
            Files.write(folder.resolve("site/" + kind + "/f.raw"), new byte[512]);
        }
        load(site(), SETTINGS);
        Path voxels = folder.resolve("site/labels/f.raw");
        FileTime modified = Files.getLastModifiedTime(voxels);
        Files.write(voxels, Arrays.copyOf(new byte[] {1}, 512));
        Files.setLastModifiedTime(voxels, modified);

        load(site(), SETTINGS);

        assertThat(decoded).containsExactly("f");
        assertThat(entries()).hasSize(6);
    }

    @Test
    void followsAChangedLabelMap() {
        assertThat(load(site(), SETTINGS).sample(0, 0).labels().histogram()[2]).isPositive();

        assertThat(load(site().with(LabelMapping.parse(List.of("2=1"))), SETTINGS)
                        .sample(0, 0)
                        .labels()
                        .histogram()[2])
                .isZero();
    }

    @Test
    void rebuildsDamagedEntries() throws IOException {
        load(site(), SETTINGS);
        List<Path> entries = entries();
        byte[] bytes = Files.readAllBytes(entries.get(0));
        bytes[100] ^= 1;
        Files.write(entries.get(0), bytes);
        Files.write(entries.get(1), Arrays.copyOf(Files.readAllBytes(entries.get(1)), 500));
        Files.write(entries.get(2), new byte[0]);

        load(site(), SETTINGS);

        assertThat(decoded).hasSize(3);
    }

    @Test
    void keepsOnlyThePinnedAndTheLatestSettings() throws IOException {
        load(site(), SETTINGS);
        cache.pin();
        restart();

        for (int size = 8; size < 12; size++) {
            load(site(), DatasetSettings.resized(size, Modality.RGB));
            assertThat(entries()).hasSize(10);
        }

        load(site(), SETTINGS);
        assertThat(decoded).isEmpty();
    }

    @Test
    void deletesARemovedCaseOnceItIsNoLongerInUse() throws IOException {
        load(site(), SETTINGS);
        cache.pin();
        Files.delete(folder.resolve("site/images/a.png"));
        Files.delete(folder.resolve("site/labels/a.png"));

        load(site(), SETTINGS);
        assertThat(entries()).hasSize(5);

        cache.release();
        load(site(), DatasetSettings.resized(8, Modality.RGB));
        assertThat(entries()).hasSize(4 + 4);
    }

    @Test
    void isReadableOnlyByItsOwner() throws IOException {
        load(site(), SETTINGS);

        assertThat(Files.getPosixFilePermissions(folder.resolve("cache")))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
        assertThat(Files.getPosixFilePermissions(entries().get(0)))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void leavesAReserveOnTheDisk() throws IOException {
        assertRefusedOnAFullDisk();
    }

    private void assertRefusedOnAFullDisk() throws IOException {
        cache = new CaseCache(folder.resolve("cache"), folder.toFile().getTotalSpace(), LATER);

        assertThatThrownBy(() -> load(site(), SETTINGS)).hasMessageContainingAll("free disk space", "ADG-412");
        assertThat(entries()).isEmpty();
    }

    @Test
    void freesTheCasesOfAnUnjoinedRunThatDoesNotFit() throws IOException {
        failsAt = "d";
        assertThatThrownBy(() -> load(site(), SETTINGS)).hasMessage("killed");
        failsAt = "";
        assertThat(entries()).isNotEmpty();

        assertRefusedOnAFullDisk();
    }

    private void restart() {
        cache = new CaseCache(folder.resolve("cache"), 0, LATER);
        failsAt = "";
    }

    private SiteFolder site() {
        return SiteFolder.open(folder.resolve("site"));
    }

    private SiteDataset load(SiteFolder site, DatasetSettings settings) {
        decoded.clear();
        var survey = new CaseSurvey<>(
                String.class, this::nameOf, (file, name) -> assertThat(name).isEqualTo(file.name()));
        return Preparation.of(site, CLASSES, settings).cachedIn(cache, survey);
    }

    private String nameOf(LoadedCase loaded) {
        String name = loaded.file().name();
        if (name.equals(failsAt)) {
            throw new IllegalStateException("killed");
        }
        decoded.add(name);
        return name;
    }

    private List<Path> entries() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("cache"))) {
            return files.filter(file -> Files.isRegularFile(file) && !file.endsWith("pinned"))
                    .toList();
        }
    }
}
