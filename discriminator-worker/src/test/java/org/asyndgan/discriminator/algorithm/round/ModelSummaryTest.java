package org.asyndgan.discriminator.algorithm.round;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.asyndgan.unet.ModelFiles;
import org.asyndgan.unet.dice.ConfusionMatrix;
import org.asyndgan.unet.dice.PatientScore;
import org.junit.jupiter.api.Test;

/** The site's own U-Net has a Dice of 80 % on each patient. */
class ModelSummaryTest {

    @Test
    void warnsOfAClearLoss() {
        assertThat(warnings(70, 72, 74, 76, 78))
                .singleElement()
                .asString()
                .contains("own images", "-0.060 (", ModelFiles.OWN);
    }

    @Test
    void doesNotWarnOfAGainOrOfALossThatIsSmallOrUncertain() {
        assertThat(warnings(90, 90, 90, 90, 90)).isEmpty();
        assertThat(warnings(79, 79, 79, 79, 79)).isEmpty();
        assertThat(warnings(40, 80, 82, 84, 84)).isEmpty();
    }

    @Test
    void saysThatALossOnFewPatientsMayBeChance() {
        assertThat(warnings(20, 30)).singleElement().asString().contains("-0.550", "chance");
    }

    private static List<String> warnings(int... percentOfFinal) {
        Map<String, List<PatientScore>> scores = Map.of(
                ModelFiles.FINAL,
                patients(IntStream.of(percentOfFinal)),
                ModelFiles.OWN,
                patients(IntStream.of(percentOfFinal).map(any -> 80)));
        return new ModelSummary(new FinalScores("pilot", Path.of("model"), true, true, 0, scores)).warnings();
    }

    private static List<PatientScore> patients(IntStream percents) {
        return percents.mapToObj(hit -> new PatientScore.Result(new ConfusionMatrix(hit, 100 - hit, 100 - hit, 1000)))
                .map(result -> new PatientScore(Map.of("lesion", result), 1))
                .toList();
    }
}
