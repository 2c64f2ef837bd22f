package org.asyndgan.unet.dice;

import java.util.BitSet;

/** The pixel confusion matrix of one class. */
public record ConfusionMatrix(long truePositive, long falsePositive, long falseNegative, long trueNegative) {

    /** Counts the pixels of one image, of which so many are annotated. */
    static ConfusionMatrix of(BitSet truth, BitSet prediction, int pixels) {
        BitSet both = (BitSet) truth.clone();
        both.and(prediction);
        long hits = both.cardinality();
        long extra = prediction.cardinality() - hits;
        long missed = truth.cardinality() - hits;
        return new ConfusionMatrix(hits, extra, missed, pixels - hits - extra - missed);
    }

    ConfusionMatrix plus(ConfusionMatrix other) {
        return new ConfusionMatrix(
                truePositive + other.truePositive,
                falsePositive + other.falsePositive,
                falseNegative + other.falseNegative,
                trueNegative + other.trueNegative);
    }

    /** 2 TP / (2 TP + FP + FN) in [0, 1]; NaN if the class is absent from both ground truth and prediction. */
    double dice() {
        return 2.0 * truePositive / (2 * truePositive + falsePositive + falseNegative);
    }

    /** TP / (TP + FN) in [0, 1]; NaN if the class is absent from the ground truth. */
    double sensitivity() {
        return (double) truePositive / (truePositive + falseNegative);
    }

    /** TN / (TN + FP) in [0, 1]; NaN if the ground truth contains only this class. */
    double specificity() {
        return (double) trueNegative / (trueNegative + falsePositive);
    }
}
