package org.asyndgan.unet.dice;

/** The pixel confusion matrix of one class. */
public record ConfusionMatrix(long truePositive, long falsePositive, long falseNegative, long trueNegative) {

    /** Counts the pixels of one image; the masks have equal length. */
    static ConfusionMatrix of(boolean[] truth, boolean[] prediction) {
        long[] counts = new long[4];
        for (int p = 0; p < truth.length; p++) {
            counts[(truth[p] ? 2 : 0) + (prediction[p] ? 1 : 0)]++;
        }
        return new ConfusionMatrix(counts[3], counts[1], counts[2], counts[0]);
    }

    ConfusionMatrix withoutTrueNegatives(int count) {
        return new ConfusionMatrix(truePositive, falsePositive, falseNegative, trueNegative - count);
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
