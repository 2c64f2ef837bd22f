package org.asyndgan.lab.attack;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.Frame;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.nn.kernel.Parameter;
import org.asyndgan.nn.loss.DiceCeLoss;
import org.asyndgan.nn.loss.MarginalLoss;
import org.asyndgan.nn.network.AdamState;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.Optimizer;
import org.asyndgan.protocol.RunSettings;

/** The centre's copy of a site's U-Net, with which it works out what an image would have done to the weights. Not thread-safe. */
final class UNetReplica implements AutoCloseable {

    private static final ImageDescent DESCENT =
            new ImageDescent(120, /* stepSize= */ 0.15, /* smoothing= */ 0.1, /* jitter= */ 0.01);

    /** The length of a finite difference, relative to the weights. */
    private static final double PROBE = 0.02;

    private final RunSettings run;
    private final Network network;
    private final Optimizer optimizer;
    private final AdamState initialMoments;

    UNetReplica(RunSettings run) {
        this.run = run;
        this.network = run.uNet().open(0);
        this.optimizer = run.uNet().optimizer(network.parameters());
        this.initialMoments = optimizer.state();
    }

    double loss(FloatTensor weights, TrainingSample sample) {
        return forward(weights, sample).value();
    }

    /** How much a step on this sample alone resembles a site's change of the weights: the sum of the convolutions' cosines. */
    double alignment(FloatTensor sent, FloatTensor returned, TrainingSample sample) {
        return direction(sent, stepped(sent, sample)).dot(direction(sent, returned));
    }

    /**
     * Searches for the image [C, H, W] whose step explains a site's change of the weights (gradient inversion, Geiping
     * et al. 2020). The derivative of the step by the image is a finite difference along the remaining mismatch.
     */
    FloatTensor reconstruct(FloatTensor sent, FloatTensor returned, Target target) {
        FloatTensor observed = direction(sent, returned);
        return DESCENT.from(
                target.firstGuess(),
                guess -> {
                    TrainingSample sample = target.sample().withImage(guess);
                    FloatTensor mismatch = observed.plus(-1, direction(sent, stepped(sent, sample)));
                    double length = PROBE * sent.norm() / mismatch.norm();
                    return imageGradient(sent.plus(length, mismatch), sample)
                            .plus(-1, imageGradient(sent.plus(-length, mismatch), sample));
                },
                target.seed().random());
    }

    private FloatTensor stepped(FloatTensor weights, TrainingSample sample) {
        network.parameters().zeroGradients();
        network.accumulateGradients(forward(weights, sample).gradient());
        optimizer.restore(initialMoments);
        optimizer.step(run.segmentation().learningRate());
        return FloatTensor.adopt(network.parameters().values(), weights.size());
    }

    /** The change of each convolution's weights, scaled to length 1; 0 for all other tensors. */
    private FloatTensor direction(FloatTensor from, FloatTensor to) {
        FloatTensor change = to.plus(-1, from);
        List<FloatTensor> parts = new ArrayList<>();
        for (Parameter tensor : network.parameters().layout()) {
            FloatTensor part = change.rows(tensor.offset(), tensor.offset() + tensor.size());
            parts.add(part.times(tensor.shape().size() == 4 && part.norm() > 0 ? 1 / part.norm() : 0));
        }
        return FloatTensor.concatRows(parts);
    }

    private FloatTensor imageGradient(FloatTensor weights, TrainingSample sample) {
        return run.uNetFrame()
                .inside(network.inputGradient(forward(weights, sample).gradient())
                        .row(0));
    }

    private DiceCeLoss.Result forward(FloatTensor weights, TrainingSample sample) {
        Frame frame = run.uNetFrame();
        LabelMap labels = frame.around(sample.labels());
        network.parameters().assign(weights.toArray());
        FloatTensor logits = network.forward(FloatTensor.stack(List.of(frame.around(sample.image()))));
        return MarginalLoss.evaluate(
                logits, IntStream.range(0, labels.size()).map(labels::at).toArray(), List.of());
    }

    @Override
    public void close() {
        network.close();
    }
}
