package org.asyndgan.segmentation.algorithm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.image.FieldOfView;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.mask.MaskComparison;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SampleOrigin;
import org.asyndgan.protocol.SiteShare;
import org.asyndgan.protocol.SyntheticSample;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SampleFileTest {

    private static final RunSettings RUN = RunSettings.DEFAULT.with(
            Map.of("image.size", 2, "image.channels", List.of("T1", "T2"), "image.body", true));

    @TempDir
    private Path folder;

    @Test
    void returnsSamplesInIndexOrderAndIgnoresDuplicates() {
        try (SampleFile file = new SampleFile(folder, RUN)) {
            file.add(sample(1, 2, 10));
            file.add(sample(1, 2, 99));
            assertThat(List.of(file.gathered(), file.expected())).containsExactly(1, 2);
            assertThatIllegalStateException().isThrownBy(file::samples);

            file.add(sample(0, 2, 200));

            assertThat(file.isWhole()).isTrue();
            assertThat(file.first().index()).isZero();
            assertThat(file.samples())
                    .isInstanceOf(RandomAccess.class)
                    .containsExactly(
                            sample(0, 2, 200).toTrainingSample(),
                            sample(1, 2, 10).toTrainingSample());
        }
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void rejectsASampleOfAnotherDataSet() {
        try (SampleFile file = new SampleFile(folder, RUN)) {
            file.add(sample(0, 2, 0));

            assertThatIllegalArgumentException().isThrownBy(() -> file.add(sample(2, 3, 0)));
            assertThat(file.isWhole()).isFalse();
        }
    }

    @Test
    void namesAFolderThatCannotBeWritten() throws IOException {
        Path file = Files.createFile(folder.resolve("file"));

        assertThatThrownBy(() -> new SampleFile(file, RUN).close()).hasMessageContainingAll("ADG-712", file.toString());
    }

    private static SyntheticSample sample(int index, int count, int level) {
        return new SyntheticSample(
                GeneratorVersion.INITIAL,
                "sample-" + index,
                index,
                count,
                0,
                LabelMap.of(2, 2, 2, new byte[] {1, 0, 0, (byte) (index % 2)}),
                EightBit.decode(new byte[] {(byte) level, 1, 2, 3, 4, 5, 6, -1}, 2, 2, 2),
                new SampleOrigin(
                        1,
                        Collections.nCopies(1, new SiteShare(0.5, 0.25, 0.25, 0.5)),
                        0,
                        0,
                        List.of(),
                        0,
                        MaskComparison.NONE,
                        /* denoisers= */ 0,
                        List.of()),
                FieldOfView.whole(2, 2));
    }
}
