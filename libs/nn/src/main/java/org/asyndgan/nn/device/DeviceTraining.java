package org.asyndgan.nn.device;

import java.util.List;
import java.util.Map;
import org.asyndgan.nn.loss.DiscriminatorLoss;

/** The training passes of one network on its device. Not thread-safe. */
public interface DeviceTraining {

    /** Prepares passes of a discriminator. */
    DiscriminatorBatch discriminatorBatch(List<DeviceSample> samples, DiscriminatorLoss loss);

    /**
     * Returns a U-Net's {@link org.asyndgan.nn.loss.MarginalLoss}, and adds its gradient to that of the parameters.
     *
     * @param hosts for each sample, the host of each class that is not annotated
     */
    double learnSegmentation(List<DeviceSample> samples, List<Map<Integer, Integer>> hosts);
}
