package org.asyndgan.runtime.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.network.AdamState;
import org.asyndgan.nn.network.SafeTensors;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotFolderTest {

    private static final TrainingIdentity IDENTITY =
            new TrainingIdentity(RunSettings.DEFAULT.with("seed", 7), Map.of("engine", "2 threads"));

    @TempDir
    Path root;

    final List<String> warnings = new ArrayList<>();

    @Test
    void hasNothingBeforeTheFirstSnapshot() throws IOException {
        Files.writeString(root.resolve("initial.safetensors"), "not a snapshot");

        assertThat(latest()).isEmpty();
        assertThat(folder(IDENTITY).requireSameTraining()).isFalse();
    }

    @Test
    void returnsTheLatestAndKeepsThree() {
        save(5, 1_000_000_000_000L, 999_999_999_999L, 7);

        assertThat(latest()).contains(1_000_000_000_000L);
        assertThat(folder(IDENTITY).oldestFirst(Long.class))
                .extracting(Snapshot::state)
                .containsExactly(7L, 999_999_999_999L, 1_000_000_000_000L);
    }

    @Test
    void writesSafetensorsWithTheRunFileAndTheStateInTheHeader() throws IOException {
        save(3);

        assertThat(SafeTensors.read(file(3))).isEqualTo(Map.of("weights", FloatTensor.of(new float[] {1, 2}, 2)));
        assertThat(SafeTensors.open(file(3)).metadata())
                .containsEntry("run", IDENTITY.run().toJson())
                .containsEntry("state", "3");
        assertThat(SnapshotFolder.latestIn(root, warnings::add).map(SnapshotFile::identity))
                .contains(IDENTITY);
    }

    @Test
    void keepsTheBitsOfStateTensorsAndAdam() {
        SiteId mercy = new SiteId("mercy");
        Example state =
                new Example(mercy, Map.of(mercy, List.of(0.1 + 0.2, -0.0, Double.NaN, Double.NEGATIVE_INFINITY)), true);
        float[] weights = {1.5f, -0f, Float.MIN_VALUE, Float.NaN};
        AdamState adam = new AdamState(3, new float[] {}, new float[] {2, 3});

        folder(IDENTITY)
                .save(1, Snapshot.of(state).with("weights", () -> weights).with(adam));

        Snapshot<Example> read = folder(IDENTITY).latest(Example.class).orElseThrow();
        assertThat(read.state()).isEqualTo(state);
        assertThat(read.tensor("weights")).containsExactly(weights);
        assertThat(read.adam(3)).usingRecursiveComparison().isEqualTo(adam);
    }

    @Test
    void fallsBackToTheOneBeforeWhicheverByteIsDamaged() throws IOException {
        save(1, 2);
        byte[] bytes = Files.readAllBytes(file(2));

        for (int at = 0; at < bytes.length; at++) {
            byte[] damaged = bytes.clone();
            damaged[at] ^= 1;
            Files.write(file(2), damaged);

            assertThat(SnapshotFolder.latestIn(root, warnings::add).map(SnapshotFile::step))
                    .as("byte %d", at)
                    .contains(1L);
        }
        assertThat(warnings)
                .anySatisfy(warning -> assertThat(warning).contains("snapshot-000000000002.safetensors", "checksum"));
    }

    @Test
    void skipsATruncatedSnapshot() throws IOException {
        save(1, 2);
        byte[] bytes = Files.readAllBytes(file(2));
        Files.write(file(2), Arrays.copyOf(bytes, bytes.length - 3));

        assertThat(latest()).contains(1L);
        assertThat(folder(IDENTITY).oldestFirst(Long.class)).hasSize(1);
    }

    @Test
    void refusesToStartFromScratchIfEverySnapshotIsDamaged() throws IOException {
        Files.writeString(file(1), "not a snapshot, but long enough");

        assertThatThrownBy(this::latest).hasMessageContainingAll(root.toString(), "ADG-302");
    }

    @Test
    void neverWritesThroughALeftoverFileThatOthersCanRead(@TempDir Path elsewhere) throws IOException {
        save(1);
        Path shared = Files.createFile(elsewhere.resolve("shared"));
        Files.createSymbolicLink(Path.of(file(2) + ".new"), shared);

        save(2);

        assertThat(shared).isEmptyFile();
        assertThat(Files.getPosixFilePermissions(file(2))).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void leavesEarlierSnapshotsAloneAndResumesFromThemWhenAWriteFails() throws IOException {
        save(1);
        Files.createDirectories(Path.of(file(2) + ".new", "in-the-way"));

        assertThatThrownBy(() -> save(2))
                .isInstanceOf(SnapshotException.class)
                .hasMessageContaining("not empty")
                .hasMessageEndingWith("(ADG-301)");
        assertThat(latest()).contains(1L);
        assertThat(file(2)).doesNotExist();
    }

    /** A folder that is not empty stands for a file that cannot be removed, even by root. */
    @Test
    void keepsTheNewOneIfAnOldOneCannotBeRemoved() throws IOException {
        Files.createDirectories(file(1).resolve("inside"));

        save(2, 3, 4);

        assertThat(latest()).contains(4L);
        assertThat(warnings).singleElement().asString().startsWith("Old snapshots in " + root + " cannot be removed (");
    }

    @Test
    void removesPartialFilesOfAKilledProcess() throws IOException {
        Files.writeString(Path.of(file(2) + ".new"), "half a snapsh");

        save(3);

        assertThat(files()).containsExactly(file(3));
    }

    @Test
    void namesFilesAlikeInEveryLocale() throws IOException {
        Locale here = Locale.getDefault();
        Locale.setDefault(Locale.forLanguageTag("ar-EG-u-nu-arab"));
        try {
            save(1);
        } finally {
            Locale.setDefault(here);
        }

        assertThat(files()).containsExactly(file(1));
    }

    @Test
    void refusesAStateWithMoreOrFewerFieldsInsteadOfFallingBack() {
        folder(IDENTITY).save(1, Snapshot.of(new Position(1)));

        for (Object state : List.of(Map.of(), Map.of("offset", 2, "loss", 0.5))) {
            folder(IDENTITY).save(2, Snapshot.of(state));

            assertThatThrownBy(() -> folder(IDENTITY).latest(Position.class))
                    .hasMessageContainingAll("fields", "ADG-305");
        }
    }

    @Test
    void refusesAnotherTrainingAndNamesTheDifferences() throws IOException {
        save(1);
        byte[] before = Files.readAllBytes(file(1));
        SnapshotFolder other =
                folder(new TrainingIdentity(RunSettings.DEFAULT.with("seed", 8), IDENTITY.entries()).with("width", 3));

        assertThatThrownBy(other::requireSameTraining)
                .hasMessageContainingAll("seed was 7 and is now 8", "width was not set and is now 3", "ADG-306");
        assertThat(file(1)).hasBinaryContent(before);
        assertThat(folder(IDENTITY).requireSameTraining()).isTrue();
    }

    @Test
    void resumesOnAnotherEngine() {
        save(1);

        assertThat(folder(IDENTITY.with("engine", "4 threads")).requireSameTraining())
                .isTrue();
    }

    @Test
    void refusesAnotherRunFile() {
        folder(TrainingIdentity.of(RunSettings.DEFAULT, "generator")).save(1, Snapshot.of(1));

        assertThatThrownBy(
                        folder(TrainingIdentity.of(RunSettings.DEFAULT.with("image.size", 32), "generator"))
                                ::requireSameTraining)
                .hasMessageContaining("image.size was 64 and is now 32");
    }

    private SnapshotFolder folder(TrainingIdentity identity) {
        return new SnapshotFolder(root, identity, warnings::add);
    }

    private void save(long... steps) {
        for (long step : steps) {
            folder(IDENTITY).save(step, Snapshot.of(step).with("weights", () -> new float[] {1, 2}));
        }
    }

    private Optional<Long> latest() {
        return folder(IDENTITY).latest(Long.class).map(Snapshot::state);
    }

    private Path file(int digit) {
        return root.resolve("snapshot-00000000000" + digit + ".safetensors");
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(root)) {
            return files.toList();
        }
    }

    record Position(long offset) {}

    record Example(SiteId site, Map<SiteId, List<Double>> norms, boolean isOpen) {

        /** Looks like a getter, but is not part of the state. */
        public boolean isClosed() {
            return !isOpen;
        }
    }
}
