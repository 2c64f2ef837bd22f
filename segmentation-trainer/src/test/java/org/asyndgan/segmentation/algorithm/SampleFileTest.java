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
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.image.FieldOfView;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.intensity.ClassChannel;
import org.asyndgan.imaging.intensity.SyntheticMedians;
import org.asyndgan.imaging.intensity.SyntheticMedians.Median;
import org.asyndgan.imaging.mask.MaskComparison;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SampleOrigin;
import org.asyndgan.protocol.SiteId;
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
    void aSiteGetsTheMediansOfItsOwnStyleOrElseThoseOfAllCases() {
        var dark = new SiteId("dark");
        var bright = new SiteId("bright");
        RunSettings run = RunSettings.DEFAULT.with("image.size", 8);
        try (SampleFile file = new SampleFile(folder, run)) {
            for (int i = 0; i < 6; i++) {
                float value = (i < 4 ? 3 : 203) / 127.5f - 1;
                var sample = new TrainingSample(
                        FloatTensor.generate(_ -> value, 1, 8, 8), LabelMap.generate(8, 8, 2, p -> p % 2));
                SampleOrigin origin = sample(i, 6, 0).origin();
                file.add(SyntheticSample.of(GeneratorVersion.INITIAL, i, 6, 0, sample, FieldOfView.whole(8, 8), origin)
                        .withStyle(i < 4 ? dark : bright));
            }

            StyleMedians medians = StyleMedians.of(file, run);

            var first = new ClassChannel(1, 0);
            assertThat(medians.forSite(dark).medians()).containsEntry(first, new Median(3, 4));
            assertThat(medians.forSite(bright).medians()).containsEntry(first, new Median(203, 2));
            assertThat(medians.forSite(bright).isOwnStyle()).isTrue();
            SyntheticMedians ofStranger = medians.forSite(new SiteId("stranger"));
            assertThat(ofStranger.medians()).containsEntry(first, new Median(3, 6));
            assertThat(ofStranger.isOwnStyle()).isFalse();
        }
    }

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
