package org.asyndgan.lab.experiment;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.util.MathArrays;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Progress;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.segmentation.evaluation.ResultFolder;
import org.asyndgan.unet.SegmentationTraining;
import org.asyndgan.unet.TrainingSet;

/** A U-Net for images of the draft's size, whose loss steers the sampler. Thread-safe. */
final class DraftUNet implements AutoCloseable {

    private static final int MAX_STEPS = 700;
    private static final double CROSS_ENTROPY_WEIGHT = 2;

    /** In pixels. It keeps a class that a slice lacks from dominating the gradient. */
    private static final double DICE_SMOOTHING = 20;

    private final Network network;

    private DraftUNet(Network network) {
        this.network = network;
    }

    /** Trains a U-Net, unless a file of the run's folder already has it. The samples have no body class. */
    static DraftUNet of(RunFolder folder, String name, Supplier<List<TrainingSample>> samples) {
        RunSettings run = folder.run()
                .with(Map.of(
                        "image.size",
                        folder.run().geometry().draftSize(),
                        "image.bodyCrop",
                        false,
                        "segmentation.normalization",
                        "GENERATOR",
                        "segmentation.steps",
                        Math.min(MAX_STEPS, folder.run().segmentation().steps())));
        String file = "stages/" + name + ".safetensors";
        if (Files.notExists(folder.path().resolve(file))) {
            try (var uNet = new SegmentationTraining(run, List.of())) {
                uNet.learnFrom(samples.get());
                while (!uNet.isFinished()) {
                    uNet.step();
                    Progress.report(
                            "steps of the U-Net " + name,
                            uNet.steps(),
                            run.segmentation().steps());
                }
                new ResultFolder(folder.path()).write(file, uNet.file(TrainingSet.Kind.OWN, Map.of())::writeInPlace);
            }
        }
        try {
            FloatTensor weights = SegmentationTraining.weightsIn(
                    NetworkFile.read(folder.path().resolve(file)), run);
            Network network = new RunNetworks(run).uNet().open(0);
            network.parameters().assign(weights.toArray());
            return new DraftUNet(network);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the gradient of each image's own loss with respect to that image, [B, C, S, S]. */
    synchronized FloatTensor lossGradient(FloatTensor images, List<LabelMap> labels) {
        FloatTensor logits = network.forward(images);
        return network.inputGradient(FloatTensor.stack(
                new LazyList<>(labels.size(), row -> logitGradient(logits.row(row), labels.get(row)))));
    }

    /** The gradient, for logits [K, S, S], of twice the mean cross-entropy minus the mean smoothed Dice of the labelled classes. */
    static FloatTensor logitGradient(FloatTensor logits, LabelMap labels) {
        int classes = logits.dim(0);
        int plane = labels.size();
        double[][] softmax = IntStream.range(0, plane)
                .mapToObj(p -> softmax(logits, p, plane))
                .toArray(double[][]::new);
        double[] overlaps = new double[classes];
        double[] sizes = new double[classes];
        for (int p = 0; p < plane; p++) {
            overlaps[labels.at(p)] += softmax[p][labels.at(p)];
            sizes[labels.at(p)]++;
            for (int k = 0; k < classes; k++) {
                sizes[k] += softmax[p][k];
            }
        }
        float[] gradient = new float[logits.size()];
        double[] ofDice = new double[classes];
        for (int p = 0; p < plane; p++) {
            double mean = 0;
            for (int k = 1; k < classes; k++) {
                double size = sizes[k] + DICE_SMOOTHING;
                double dice = (2 * overlaps[k] + DICE_SMOOTHING) / size;
                ofDice[k] = (dice - (labels.at(p) == k ? 2 : 0)) / size / (classes - 1);
                mean += softmax[p][k] * ofDice[k];
            }
            for (int k = 0; k < classes; k++) {
                double ofCrossEntropy = CROSS_ENTROPY_WEIGHT * (softmax[p][k] - (labels.at(p) == k ? 1 : 0)) / plane;
                gradient[k * plane + p] = (float) (ofCrossEntropy + softmax[p][k] * (ofDice[k] - mean));
            }
        }
        return FloatTensor.adopt(gradient, logits.shape());
    }

    private static double[] softmax(FloatTensor logits, int pixel, int plane) {
        double[] values = new double[logits.dim(0)];
        Arrays.setAll(values, k -> logits.at(k * plane + pixel));
        double max = StatUtils.max(values);
        Arrays.setAll(values, k -> Math.exp(values[k] - max));
        return MathArrays.normalizeArray(values, 1);
    }

    @Override
    public void close() {
        network.close();
    }
}
