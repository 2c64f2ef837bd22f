package org.asyndgan.discriminator.attack;

import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.asyndgan.unet.dice.Estimate;

/**
 * How well an attack distinguishes training images (members) from held-out images (non-members).
 *
 * @param controlAuc the AUC for separating one half of the members from the other; an attack must exceed it
 */
public record Attack(
        String name, Estimate auc, Estimate truePositivesAt1Percent, Estimate controlAuc, int members, int others) {

    /** Evaluates an attack whose {@code score} is higher for likely members. */
    public static <T> Attack of(String name, List<T> members, List<T> others, ToDoubleFunction<T> score) {
        double[] scores = members.stream().mapToDouble(score).toArray();
        Roc roc = new Roc(scores, others.stream().mapToDouble(score).toArray());
        Roc control = new Roc(everySecond(scores, 0), everySecond(scores, 1));
        return new Attack(name, roc.auc(), roc.truePositives(0.01), control.auc(), members.size(), others.size());
    }

    private static double[] everySecond(double[] scores, int first) {
        return IntStream.iterate(first, i -> i < scores.length, i -> i + 2)
                .mapToDouble(i -> scores[i])
                .toArray();
    }
}
