package org.asyndgan.nn.architecture;

import java.util.Arrays;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.graph.NamedTensors;

/**
 * The loss of a {@link SegmentingDiscriminator}. With t a pixel's class in the mask and w the class weights, the
 * discriminator minimises −w(t) log p(t) on real pixels. There are two variants:
 *
 * <ul>
 *   <li>{@link DiscriminatorKind#SEGMENTING_PATCH} (Schönfeld et al. 2021, equations 1 and 2): p = softmax over K + 1
 *       classes, the last of which is "synthetic". Discriminator on synthetic pixels: −log p(K). Generator:
 *       −w(t) log p(t).
 *   <li>{@link DiscriminatorKind#CLASSWISE_PATCH} (Hou et al. 2022, ADC-GAN, applied per pixel): p = softmax over 2 K
 *       classes, a real and a synthetic one for each mask class. Discriminator on synthetic pixels:
 *       −w(t) log p(K + t). Generator: −w(t) log r(t) with r(t) = p(t) / (p(t) + p(K + t)).
 * </ul>
 *
 * <p>With one synthetic class, log p(t) grows with the confidence in class t, which rewards the generator for
 * exaggerating each class. r(t) has no such bias: for an optimal discriminator it is ½ when the real and synthetic
 * distributions of class t match.
 *
 * <p>Losses are averaged over all pixels. The patch head's adversarial loss is added with weight 1.
 */
public final class OasisLoss implements DiscriminatorLoss {

    /** The output with the class logits of each pixel. The loss also reads {@link PatchLoss#PATCHES}. */
    public static final String CLASSES = "classes";

    /** Better on tuning patients than 2 and 20 (docs/experiments.md). */
    private static final double MAX_CLASS_WEIGHT = 5;

    private final boolean isClasswise;
    private final double[] weights;
    private final int maps;
    private final PatchLoss patches;

    /**
     * Uses inverse-frequency class weights, normalised to mean 1 over all pixels and then capped at 5.
     *
     * @param pixels pixel count per class over all masks; an absent class has weight 1
     * @param patches the loss of the patch head
     */
    OasisLoss(boolean isClasswise, long[] pixels, AdversarialLoss patches) {
        this.isClasswise = isClasswise;
        this.maps = classMaps(pixels.length, isClasswise);
        this.patches = new PatchLoss(patches);
        double all = Arrays.stream(pixels).sum();
        long present = Arrays.stream(pixels).filter(count -> count > 0).count();
        // Normalise so that the mean weight is 1: Σ f · (1 / f) / present = 1 over the classes that occur.
        this.weights = Arrays.stream(pixels)
                .mapToDouble(count -> count == 0 ? 1 : Math.min(MAX_CLASS_WEIGHT, all / ((double) count * present)))
                .toArray();
    }

    /** The number of class logits per pixel, for K mask classes. */
    static int classMaps(int classes, boolean isClasswise) {
        return isClasswise ? 2 * classes : classes + 1;
    }

    /** The class weights w. */
    public double[] weights() {
        return weights.clone();
    }

    @Override
    public Result ofDiscriminator(NamedTensors outputs, FloatTensor masks, boolean real) {
        PixelLoss ofPixels = real ? this::ofReal : this::ofSynthetic;
        return evaluate(classLogits(outputs), masks, ofPixels, patches.ofDiscriminator(outputs, masks, real));
    }

    @Override
    public Result ofGenerator(NamedTensors outputs, FloatTensor masks) {
        PixelLoss ofPixels = isClasswise ? this::realRatioLoss : this::ofReal;
        return evaluate(classLogits(outputs), masks, ofPixels, patches.ofGenerator(outputs, masks));
    }

    @Override
    public double realness(NamedTensors outputs, FloatTensor masks) {
        FloatTensor logits = classLogits(outputs);
        int plane = logits.dim(2) * logits.dim(3);
        int pixels = logits.dim(0) * plane;
        double[] probabilities = new double[maps];
        double sum = 0;
        for (int pixel = 0; pixel < pixels; pixel++) {
            logits.softmax(first(logits, pixel), plane, probabilities);
            double real = 1;
            for (int k = weights.length; k < maps; k++) {
                real -= probabilities[k];
            }
            sum += real;
        }
        return sum / pixels;
    }

    /** The loss of one pixel. */
    @FunctionalInterface
    private interface PixelLoss {
        /**
         * Returns the loss.
         *
         * @param target the pixel's class in the mask
         * @param probabilities of all classes; overwritten with the gradient with respect to their logits
         */
        double evaluate(int target, double[] probabilities);
    }

    private double ofReal(int target, double[] probabilities) {
        return crossEntropy(target, weights[target], probabilities);
    }

    private double ofSynthetic(int target, double[] probabilities) {
        return isClasswise
                ? crossEntropy(weights.length + target, weights[target], probabilities)
                : crossEntropy(weights.length, 1, probabilities);
    }

    private static double crossEntropy(int target, double weight, double[] probabilities) {
        double value = -weight * log(probabilities[target]);
        for (int k = 0; k < probabilities.length; k++) {
            probabilities[k] = weight * (probabilities[k] - (k == target ? 1 : 0));
        }
        return value;
    }

    private double realRatioLoss(int target, double[] probabilities) {
        int opposite = weights.length + target;
        double weight = weights[target];
        double real = Math.max(Double.MIN_NORMAL, probabilities[target]);
        double ratio = real / (real + probabilities[opposite]);
        Arrays.fill(probabilities, 0);
        probabilities[target] = weight * (ratio - 1);
        probabilities[opposite] = weight * (1 - ratio);
        return -weight * log(ratio);
    }

    private static double log(double probability) {
        return Math.log(Math.max(Double.MIN_NORMAL, probability));
    }

    private Result evaluate(FloatTensor logits, FloatTensor masks, PixelLoss ofPixels, Result ofPatches) {
        int plane = logits.dim(2) * logits.dim(3);
        int pixels = logits.dim(0) * plane;
        float[] gradient = new float[logits.size()];
        double[] probabilities = new double[maps];
        double value = 0;
        for (int pixel = 0; pixel < pixels; pixel++) {
            int first = first(logits, pixel);
            logits.softmax(first, plane, probabilities);
            value += ofPixels.evaluate(classAt(masks, pixel), probabilities);
            for (int k = 0; k < maps; k++) {
                gradient[first + k * plane] = (float) (probabilities[k] / pixels);
            }
        }
        return new Result(
                value / pixels + ofPatches.value(),
                ofPatches.gradient().with(CLASSES, FloatTensor.adopt(gradient, logits.shape())));
    }

    private FloatTensor classLogits(NamedTensors outputs) {
        FloatTensor logits = outputs.get(CLASSES);
        if (logits.rank() != 4 || logits.dim(1) != maps) {
            throw new IllegalArgumentException(
                    "Logits " + logits + " must be [B, " + maps + ", H, W]: one channel for each of "
                            + weights.length + " real classes and one synthetic channel"
                            + (isClasswise ? " per class" : ""));
        }
        return logits;
    }

    /** The position of a pixel's first logit. */
    private static int first(FloatTensor logits, int pixel) {
        int plane = logits.dim(2) * logits.dim(3);
        return pixel / plane * logits.dim(1) * plane + pixel % plane;
    }

    private static int classAt(FloatTensor masks, int pixel) {
        int plane = masks.dim(2) * masks.dim(3);
        int first = first(masks, pixel);
        int k = 0;
        while (k < masks.dim(1) - 1 && masks.at(first + k * plane) < 0.5f) {
            k++;
        }
        return k;
    }
}
