package org.asyndgan.nn.device;

import org.asyndgan.nn.backend.Execution;

/** An execution whose engine can also compute augmentation and losses on its device. */
public interface DeviceExecution extends Execution {

    /** Returns passes that include augmentation and loss. */
    DeviceTraining training();
}
