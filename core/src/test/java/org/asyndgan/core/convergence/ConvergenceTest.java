package org.asyndgan.core.convergence;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import org.asyndgan.core.convergence.Convergence.State;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class ConvergenceTest {

    /** Contrast of the real images that the recorded runs were trained on. */
    private static final Map<String, Double> REAL_VESSELS = Map.of("fluorescent", 5.5, "fundus", 3.4, "stained", 2.1);

    /**
     * Previews of a real run: 600 steps on simulated vessels with the demo's networks, far too few.
     */
    @Nested
    class OfARecordedRun {

        @Test
        void saysThatSixHundredStepsOnVesselsWereTooFew() throws IOException {
            Convergence atTheSites = Convergence.of(recorded("vessels"), REAL_VESSELS, true, 600);
            Convergence atTheCentre = Convergence.of(recorded("vessels"), Map.of(), true, 600);

            assertThat(atTheSites.state()).isEqualTo(State.NOT_DRAWN);
            assertThat(atTheSites.sentence())
                    .isEqualTo(
                            "The images of site fluorescent do not show their masks yet: the contrast is 1.35 and should be above 2.75.");
            assertThat(atTheSites.advice())
                    .isEqualTo("Start a new run with --steps=1800 or more.")
                    .isEqualTo(atTheCentre.advice());
            assertThat(atTheCentre.isUnfinished()).isTrue();
        }

        @Test
        void saysOnTheWayThatNothingIsDrawnYet() throws IOException {
            List<PreviewScore> vessels = recorded("vessels");

            assertThat(Convergence.of(vessels.subList(0, 15), Map.of(), false, 600)
                            .state())
                    .isEqualTo(State.NOT_DRAWN);
            assertThat(Convergence.of(vessels.subList(0, 4), Map.of(), false, 600)
                            .state())
                    .isEqualTo(State.UNKNOWN);
        }
    }

    @Test
    void takesImagesThatStandStillForSettled() {
        Convergence settled = Convergence.of(scores(20, step -> 2.0 + step % 2 * 0.1, 0.01), Map.of(), true, 1000);

        assertThat(settled.state()).isEqualTo(State.SETTLED);
        assertThat(settled.sentence()).isEqualTo("The images have settled.");
        assertThat(settled.isUnfinished()).isFalse();
    }

    @Test
    void takesAContrastThatGrowsSteadilyForGettingBetter() {
        Convergence better = Convergence.of(scores(20, step -> 1.2 + 0.06 * step, 0.01), Map.of(), true, 1000);

        assertThat(better.state()).isEqualTo(State.GETTING_BETTER);
        // From 1.2 + 0.06 · 15 = 2.10 to 1.2 + 0.06 · 19 = 2.34: 11 %.
        assertThat(better.sentence())
                .isEqualTo("The images are still getting better: their contrast has grown by 11 % since step 300.");
        assertThat(better.advice()).isEqualTo("Start a new run with --steps=3000 or more.");
    }

    @Test
    void wantsNoMoreContrastThanRealImagesHave() {
        List<PreviewScore> growing = scores(20, step -> 1.2 + 0.06 * step, 0.01);

        assertThat(Convergence.of(growing, Map.of("mercy", 2.4), true, 1000).state())
                .isEqualTo(State.SETTLED);
    }

    @Test
    void saysThatImagesStillChange() {
        assertThat(Convergence.of(scores(20, step -> 2.0 - step % 2, 0.08), Map.of(), false, 1000)
                        .sentence())
                .contains("still change", "8.0 %");
    }

    @Test
    void saysWhereMasksCannotBeSeen() {
        Convergence early = Convergence.of(scores(6, step -> 0.4, 0.08), Map.of(), false, 1000);

        assertThat(early.brief()).isEqualTo("masks not visible yet");
        assertThat(early.sentence())
                .isEqualTo(
                        "The images of site mercy do not show their masks yet: the contrast is 0.40 and should be above 1.00.");
    }

    private static List<PreviewScore> scores(
            int count, java.util.function.IntToDoubleFunction contrast, double change) {
        List<PreviewScore> scores = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            scores.add(new PreviewScore(
                    20L * i,
                    i == 0 ? OptionalDouble.empty() : OptionalDouble.of(change),
                    Map.of("mercy", contrast.applyAsDouble(i))));
        }
        return scores;
    }

    /** A line a score: step, change, and the contrast of every site. */
    private static List<PreviewScore> recorded(String run) throws IOException {
        List<PreviewScore> scores = new ArrayList<>();
        try (BufferedReader in = new BufferedReader(new InputStreamReader(
                ConvergenceTest.class.getResourceAsStream("recorded-" + run + ".txt"), StandardCharsets.UTF_8))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                String[] words = line.split(" ", -1);
                Map<String, Double> contrast = new TreeMap<>();
                for (int i = 2; i < words.length; i++) {
                    String[] site = words[i].split("=", -1);
                    contrast.put(site[0], Double.parseDouble(site[1]));
                }
                double change = Double.parseDouble(words[1]);
                scores.add(new PreviewScore(
                        Long.parseLong(words[0]),
                        Double.isNaN(change) ? OptionalDouble.empty() : OptionalDouble.of(change),
                        contrast));
            }
        }
        return scores;
    }
}
