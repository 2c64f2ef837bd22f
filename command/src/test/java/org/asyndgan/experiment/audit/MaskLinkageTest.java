package org.asyndgan.experiment.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;
import org.junit.jupiter.api.Test;

/** Thirty patients with three slices each: an outline that hardly changes from slice to slice, and a lesion somewhere in it. */
class MaskLinkageTest {

    private static final int SIDE = 32;
    private static final int PATIENTS = 30;
    private static final int SLICES = 3;

    private static final RunSettings RUN =
            RunSettings.DEFAULT.with(Map.of("image.size", SIDE, "image.labels", List.of(0, 1, 2)));

    @Test
    void linksEveryRealMaskToItsPatient() {
        Map<String, Hits> hits = attack(RUN.with("generator.realMasks", true));

        assertThat(hits.get("body: a contributing patient").share()).isEqualTo(1);
        assertThat(hits.get("body: a contributing patient").chance()).isCloseTo(1.0 / PATIENTS, within(0.005));
        assertThat(hits.get("structures: a contributing patient").share()).isGreaterThan(0.5);
    }

    /** These outlines differ more than real heads do, so the body is still linked about twice as often as by chance. */
    @Test
    void linksNewMasksFarLessOftenThanRealOnes() {
        Map<String, Hits> hits = attack(RUN);

        assertThat(hits).hasSize(15);
        for (String part : List.of("structures", "aligned structures", "body", "aligned body", "areas")) {
            Hits patient = hits.get(part + ": a contributing patient");
            assertThat(patient.chance()).as(part).isLessThan(0.25);
            assertThat(patient.share()).as(part).isLessThan(0.4);
        }
    }

    private static Map<String, Hits> attack(RunSettings run) {
        List<LabelMap> masks = pairs(1).stream().map(TrainingSample::labels).toList();
        List<String> patients = IntStream.range(0, masks.size())
                .mapToObj(i -> "patient " + i / SLICES)
                .toList();
        return new MaskLinkage(run, masks, patients)
                .attack().stream().collect(Collectors.toMap(Hits::name, hits -> hits));
    }

    private static List<TrainingSample> pairs(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<TrainingSample> pairs = new ArrayList<>();
        for (int patient = 0; patient < PATIENTS; patient++) {
            double height = 8 + 6 * random.nextDouble();
            double width = 8 + 6 * random.nextDouble();
            double tilt = random.nextDouble() - 0.5;
            int row = 12 + random.nextInt(8);
            int column = 12 + random.nextInt(8);
            for (int slice = 0; slice < SLICES; slice++) {
                byte[] labels = new byte[SIDE * SIDE];
                for (int p = 0; p < labels.length; p++) {
                    int line = p / SIDE;
                    int across = p % SIDE;
                    double y = (line - 15.5) / (height - 0.3 * slice);
                    double x = (across - 15.5 + tilt * (line - 15.5)) / width;
                    boolean isLesion = Math.abs(line - row) < 3 + slice && Math.abs(across - column) < 3;
                    labels[p] = (byte) (x * x + y * y > 1 ? 0 : isLesion ? 2 : 1);
                }
                pairs.add(new TrainingSample(FloatTensor.zeros(1, SIDE, SIDE), LabelMap.of(SIDE, SIDE, 3, labels)));
            }
        }
        return pairs;
    }
}
