package org.asyndgan.lab.experiment;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Progress;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.graph.Value;
import org.asyndgan.nn.loss.Loss;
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
    private static final float CROSS_ENTROPY_WEIGHT = 2;
    private static final float MIN_PROBABILITY = 1e-30f;
    private static final String LOGITS = "logits";

    /** In pixels. It keeps a class that a slice lacks from dominating the gradient. */
    private static final float DICE_SMOOTHING = 20;

    private final Network network;

    DraftUNet(Network network) {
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
                uNet.finish(steps -> Progress.report(
                        "steps of the U-Net " + name, steps, run.segmentation().steps()));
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
        Loss loss = inputs -> {
            Value p = inputs.get(LOGITS).softmax();
            Value t = inputs.get(Loss.TARGET);
            Value logLikelihood = p.plus(MIN_PROBABILITY).log().times(t).sum().dividedBy(labels.size());
            Value dice = p.times(t)
                    .sumPerChannel()
                    .times(2)
                    .plus(DICE_SMOOTHING)
                    .dividedBy(p.plus(t).sumPerChannel().plus(DICE_SMOOTHING));
            return logLikelihood
                    .times(-CROSS_ENTROPY_WEIGHT)
                    .minus(dice.slice(1, classes).sum().dividedBy(classes - 1));
        };
        NamedTensors outputs = NamedTensors.of(LOGITS, FloatTensor.stack(List.of(logits)));
        return loss.evaluate(outputs, FloatTensor.stack(List.of(labels.oneHot())))
                .gradient()
                .get(LOGITS)
                .row(0);
    }

    @Override
    public void close() {
        network.close();
    }
}
