package org.asyndgan.runs.report;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.LazyList;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.segmentation.evaluation.TextTable;

/** Shows real and synthetic images side by side. Both are chosen by the same rule, so they can be compared. */
public final class TypicalImages {

    private static final int PICTURES = 8;
    private static final int MAX_CANDIDATES = 200;
    private static final String NOTE =
            "These are typical images of both kinds, from small labels to large ones. The two of a pair are unrelated."
                    + " Below each image is its mask, which marks the classes to segment.";

    private TypicalImages() {}

    /** Renders examples of two lists that are not empty. */
    public static String html(List<TrainingSample> real, List<TrainingSample> synthetic, RunSettings run) {
        List<TrainingSample> rankedReal = ranked(real);
        List<TrainingSample> rankedSynthetic = ranked(synthetic);
        int count = Math.min(PICTURES, Math.min(rankedReal.size(), rankedSynthetic.size()));
        List<TrainingSample> left = EvenlySpaced.of(rankedReal, count);
        List<TrainingSample> right = EvenlySpaced.of(rankedSynthetic, count);
        return Html.note(NOTE)
                + Picture.sideBySide(
                        IntStream.range(0, count)
                                .mapToObj(i -> new Picture.Pair(
                                        left.get(i),
                                        right.get(i),
                                        "labelled: " + TextTable.percent(foreground(left.get(i))) + " and "
                                                + TextTable.percent(foreground(right.get(i)))))
                                .toList(),
                        run);
    }

    /** Most slices of a volume have an empty mask, so only those with a label count, if there are any. */
    private static List<TrainingSample> ranked(List<TrainingSample> samples) {
        List<Integer> shuffled =
                new ArrayList<>(IntStream.range(0, samples.size()).boxed().toList());
        Collections.shuffle(shuffled, new Random(0));
        List<Integer> labelled = shuffled.stream()
                .map(i -> Map.entry(i, foreground(samples.get(i))))
                .filter(one -> one.getValue() > 0)
                .limit(MAX_CANDIDATES)
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .toList();
        return labelled.isEmpty() ? samples : new LazyList<>(labelled.size(), i -> samples.get(labelled.get(i)));
    }

    private static double foreground(TrainingSample sample) {
        return 1 - (double) sample.labels().histogram()[0] / sample.labels().size();
    }
}
