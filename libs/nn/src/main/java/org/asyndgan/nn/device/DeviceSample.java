package org.asyndgan.nn.device;

import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.asyndgan.base.FloatTensor;

/**
 * An image and its labels before augmentation.
 *
 * @param image [C, H, W] in [−1, 1]
 * @param labels H × W class indices below {@code classes}; negative where the class is unknown
 * @param augmentation called once per pass over the sample
 */
public record DeviceSample(
        FloatTensor image, ByteBuffer labels, int classes, Consumer<DeviceTransforms> augmentation) {}
