package org.asyndgan.lab.attack;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.attack.Attack;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each patient has one image and one mask of unrelated noise, which a U-Net can only memorise. */
@Tag("long")
class WeightAttacksTest {

    private static final int SIDE = 16;
    private static final int PATIENTS = 3;
    private static final RunSettings RUN = RunSettings.DEFAULT.with(Map.of(
            "image.size", SIDE,
            "segmentation.steps", 40,
            "segmentation.rounds", 2,
            "segmentation.batchSize", 2,
            "segmentation.width", 8,
            "segmentation.depth", 1,
            "segmentation.augmentation", "none"));

    @Test
    void tellsThePatientsOfASiteFromOthers() {
        List<Attack> attacks = membership(List.of(group(0), group(1), group(2)));

        assertThat(attacks).hasSize(2).allSatisfy(attack -> {
            assertThat(attack.auc().value()).as(attack.name()).isGreaterThan(0.8);
            assertThat(attack.members()).isEqualTo(9).isEqualTo(attack.others());
        });
    }

    @Test
    void findsNothingIfEverySiteHasThePatient() {
        List<Attack> attacks = membership(Collections.nCopies(WeightAttacks.GROUPS, group(0)));

        assertThat(attacks)
                .hasSize(2)
                .allSatisfy(attack ->
                        assertThat(attack.auc().value()).as(attack.name()).isBetween(0.3, 0.7));
    }

    private static List<Attack> membership(List<WeightAttacks.Group> groups) {
        return new WeightAttacks(RUN, groups).membership();
    }

    private static WeightAttacks.Group group(int number) {
        return new WeightAttacks.Group(IntStream.range(number * PATIENTS, (number + 1) * PATIENTS)
                .mapToObj(patient -> List.of(noise(patient)))
                .toList());
    }

    private static TrainingSample noise(int seed) {
        var random = new SplittableRandom(seed);
        float[] image = new float[SIDE * SIDE];
        for (int p = 0; p < image.length; p++) {
            image[p] = (float) random.nextDouble(-1, 1);
        }
        return new TrainingSample(
                FloatTensor.adopt(image, 1, SIDE, SIDE), LabelMap.generate(SIDE, SIDE, 2, p -> random.nextInt(2)));
    }
}
