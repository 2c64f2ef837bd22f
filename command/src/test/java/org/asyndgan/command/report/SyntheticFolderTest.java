package org.asyndgan.command.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.core.protocol.GeneratorVersion;
import org.asyndgan.core.protocol.PrivacyStatement;
import org.asyndgan.core.protocol.SampleOrigin;
import org.asyndgan.core.protocol.SyntheticSample;
import org.asyndgan.core.protocol.WeightsOrigin;
import org.asyndgan.core.segmentation.UNetScore;
import org.asyndgan.imaging.dataset.ClassTable;
import org.asyndgan.imaging.dataset.DatasetJson;
import org.asyndgan.imaging.image.LabelMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SyntheticFolderTest {

    private static final SampleOrigin ORIGIN = new SampleOrigin(7, 3, false, 0, 0, Optional.empty(), Optional.empty());

    @TempDir
    private Path root;

    @Test
    void isADataSetThatNnUNetTakes() throws IOException {
        SyntheticFolder folder = written(publishSamples(1, 12, ORIGIN));

        List<String> cases = NnUNetIntegrity.verify(folder.path());

        assertThat(cases).hasSize(12).startsWith("synthetic_00001", "synthetic_00002");
        // -1, 0 and 1 in 8 bits: 0, 127.5 rounded up, 255.
        assertThat(pixels(folder, "imagesTr/synthetic_00001_0000.png")).containsExactly(0, 128, 255, 255, 255, 255);
        assertThat(pixels(folder, "labelsTr/synthetic_00001.png")).containsExactly(0, 1, 2, 2, 2, 2);
    }

    @Test
    void holdsColourImagesAsOneFileOfThreeChannels() throws IOException {
        SyntheticFolder folder = written(publishSamples(3, 2, ORIGIN));

        NnUNetIntegrity.verify(folder.path());

        assertThat(folder.path().resolve("dataset.json"))
                .content()
                .containsSubsequence(
                        "\"R\"", "\"G\"", "\"B\"", "\"background\" : 0", "\"class 1\" : 1", "\"class 2\" : 2");
        assertThat(pixels(folder, "imagesTr/synthetic_00001_0000.png"))
                .as("one pixel after the other")
                .startsWith(0, 255, 255, 128, 255, 255);
    }

    @Test
    void callsClassesWhatTheDataCallsThem() throws IOException {
        SyntheticFolder folder = SyntheticFolder.of(root);
        // Label files hold 0, 128 and 255; those of the data set hold 0, 1 and 2.
        ClassTable classes = new ClassTable(List.of(0, 128, 255), Map.of(0, "background", 128, "core", 255, "rim"));

        folder.write(publishSamples(1, 1, ORIGIN), "nuclei", List.of(), classes.namesFrom1());

        assertThat(DatasetJson.in(folder.path()).labels()).isEqualTo(Map.of("background", 0, "core", 1, "rim", 2));
    }

    @Test
    void tellsWhatANetworkLearnsFromItAndNamesNoSite() throws IOException {
        String card = card(written(publishSamples(1, 1, ORIGIN), Reports.OURS, Reports.POOLED, Reports.MERCY));

        assertThat(card)
                .contains(
                        "1 synthetic images with their masks, 3 x 2 pixels, grey, 8 bits",
                        "for 400 steps",
                        "discriminators of 3 sites",
                        "| this data set | 96 | 0.842 | 6.3 |",
                        "| all sites' real images | 96 | 0.880 | 6.3 |",
                        "| one site's real images | 96 | 0.811 | 6.3 |",
                        "annotations of real patients",
                        "trained without differential privacy",
                        "run nuclei, seed 7")
                .doesNotContain("mercy", "null", "Not evaluated");
    }

    @ParameterizedTest
    @CsvSource({
        "3, 0, ran at 3 of 3 sites and raised no alarm, was off",
        "2, 0, At 1 it was off, ADG-450",
        "2, 1, ALARM (ADG-450) at 1 of 3 sites, no alarm",
        "0, 0, No site compared, no alarm"
    })
    void reportsTheCopyCheckAndThatItDidNotSeeTheRelease(int clear, int alarmed, String told, String notTold)
            throws IOException {
        var origin = new SampleOrigin(7, 3, false, clear, alarmed, Optional.empty(), Optional.empty());

        assertThat(card(written(publishSamples(1, 1, origin))))
                .contains(told, "No site has checked the images")
                .doesNotContain(notTold);
    }

    @Test
    void tellsWhatBoundsTheLossOfPrivacy() throws IOException {
        PrivacyStatement weakest = new PrivacyStatement("patient", 9, 3, 1e-5, 8, 0.1, 0.5);

        String card = card(written(
                publishSamples(1, 1, new SampleOrigin(7, 3, true, 0, 0, Optional.of(weakest), Optional.empty()))));

        assertThat(card).contains("several masks and warped", "epsilon 3 at delta 1.0E-5 by patient", "Not evaluated");
    }

    @Test
    void reportsTheInitialWeightsAndTheBoundOfAllRuns() throws IOException {
        var sum = Optional.of(new PrivacyStatement("patient", 9, 11, 2e-5, 8, 0.1, 0.5));
        var initial = WeightsOrigin.ofRun(
                2, 900, true, Optional.of(new PrivacyStatement("patient", 9, 3, 1e-5, 8, 0.1, 0.5)));

        String card =
                card(written(publishSamples(1, 1, new SampleOrigin(7, 3, true, 0, 0, sum, Optional.of(initial)))));

        assertThat(card)
                .contains("an earlier run with 2 sites and 900 steps", "add up to epsilon 11 at delta 2.0E-5")
                .doesNotContain("unknown", "own masks");
    }

    @Test
    void statesNoEpsilonAfterInitialWeightsWithoutABound() {
        WeightsOrigin pilot = WeightsOrigin.ofRun(2, 900, false, Optional.empty());

        assertThat(cardAfter(pilot))
                .contains("initial weights were trained without differential privacy", "patients' own masks")
                .doesNotContain("epsilon", "unknown");
        assertThat(cardAfter(WeightsOrigin.UNKNOWN))
                .contains("unknown origin", "no bound")
                .doesNotContain("epsilon", "earlier run");
        assertThat(cardAfter(WeightsOrigin.UNKNOWN.then(pilot).then(pilot)))
                .contains("2 earlier runs", "1800 steps", "unknown origin")
                .doesNotContain("epsilon");
    }

    private static String cardAfter(WeightsOrigin initial) {
        var origin = new SampleOrigin(7, 3, true, 0, 0, Optional.empty(), Optional.of(initial));
        return new DataCard("nuclei", publishSamples(1, 1, origin), List.of()).text();
    }

    @Test
    void isNotTakenForThatOfAnotherRunEvenOfTheSameName() {
        SyntheticFolder folder = written(publishSamples(1, 2, ORIGIN));

        folder.requireWrittenFrom(publishSamples(1, 2, ORIGIN), "nuclei");
        assertThatThrownBy(() -> folder.requireWrittenFrom(publishSamples(1, 2, ORIGIN), "second"))
                .hasMessageContaining("ADG-460");
        assertThatThrownBy(() -> folder.requireWrittenFrom(publishSamples(3, 2, ORIGIN), "nuclei"))
                .hasMessageContaining("ADG-460");
    }

    @Test
    void staysAsItIsOnceItIsThere() throws IOException {
        SyntheticFolder folder = written(publishSamples(1, 2, ORIGIN));
        Files.delete(folder.path().resolve("README.md"));

        written(publishSamples(1, 3, ORIGIN));

        assertThat(NnUNetIntegrity.verify(folder.path())).hasSize(2);
        assertThat(folder.path().resolve("README.md")).doesNotExist();
    }

    @Test
    void hasNothingOfAnAttemptThatWasKilled() throws IOException {
        Path left = root.resolve("synthetic.part/imagesTr/synthetic_99999_0000.png");
        Files.createDirectories(left.getParent());
        Files.write(left, new byte[9]);

        assertThat(NnUNetIntegrity.verify(written(publishSamples(1, 2, ORIGIN)).path()))
                .hasSize(2);
        assertThat(root.resolve("synthetic.part")).doesNotExist();
    }

    @Test
    void takesNoFolderThatHoldsSomethingElse() throws IOException {
        Path mine = Files.createDirectories(root.resolve("synthetic/mine"));

        assertThatThrownBy(() -> written(publishSamples(1, 2, ORIGIN)))
                .isInstanceOf(CodedException.class)
                .hasMessage("The synthetic data set cannot be written to " + root.resolve("synthetic")
                        + ": Directory not empty. (ADG-712)");
        assertThat(mine).isDirectory();
        assertThat(root.resolve("synthetic.part")).doesNotExist();
    }

    @Test
    void isNotBegunWhereTheDiskHasNoRoomForIt() {
        assertThatThrownBy(() -> SyntheticFolder.of(root).requireRoom(3L << 30, 10 << 20))
                .isInstanceOf(CodedException.class)
                .hasMessageContainingAll("3.0 GiB", root.resolve("synthetic").toString(), "10 MiB", "ADG-712");
    }

    private SyntheticFolder written(List<SyntheticSample> samples, UNetScore... scores) {
        SyntheticFolder folder = SyntheticFolder.of(root);
        folder.write(samples, "nuclei", List.of(scores), List.of());
        return folder;
    }

    private static String card(SyntheticFolder folder) throws IOException {
        return Files.readString(folder.path().resolve("README.md"));
    }

    private static int[] pixels(SyntheticFolder folder, String file) throws IOException {
        return NnUNetIntegrity.samples(NnUNetIntegrity.read(folder.path().resolve(file)));
    }

    /** Two rows of three pixels: -1, 0 and 1 in the first channel, 1 everywhere else. */
    private static List<SyntheticSample> publishSamples(int channels, int count, SampleOrigin origin) {
        float[] pixels = new float[channels * 6];
        Arrays.fill(pixels, 1);
        pixels[0] = -1;
        pixels[1] = 0;
        return IntStream.range(0, count)
                .mapToObj(i -> new SyntheticSample(
                        new GeneratorVersion(1, 400),
                        "sample-" + i,
                        i,
                        count,
                        LabelMap.of(2, 3, 3, new byte[] {0, 1, 2, 2, 2, 2}),
                        FloatTensor.of(pixels, channels, 2, 3),
                        origin))
                .toList();
    }
}
