package org.asyndgan.nn.device;

import java.util.List;
import java.util.Map;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.loss.DiscriminatorLoss;
import org.asyndgan.nn.loss.Loss;

/** Whole passes of one network on its device, which keep no activations. Not thread-safe. */
public interface DeviceTraining {

    /** Returns the loss of the network's outputs, and adds its gradient to that of the parameters. */
    double learn(NamedTensors inputs, Loss loss, FloatTensor target);

    /** Prepares passes of a discriminator. */
    DiscriminatorBatch discriminatorBatch(List<DeviceSample> samples, DiscriminatorLoss loss);

    /**
     * Returns a U-Net's {@link org.asyndgan.nn.loss.MarginalLoss}, and adds its gradient to that of the parameters.
     *
     * @param hosts for each sample, the host of each class that is not annotated
     */
    double learnSegmentation(List<DeviceSample> samples, List<Map<Integer, Integer>> hosts);
}
