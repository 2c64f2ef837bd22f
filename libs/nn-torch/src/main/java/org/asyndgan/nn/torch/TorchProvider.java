package org.asyndgan.nn.torch;

import org.asyndgan.nn.backend.Backend;
import org.bytedeco.pytorch.global.torch.ScalarType;

/** Provides the backend {@code torch} when this module is on the class path. */
public final class TorchProvider implements Backend.Provider {

    @Override
    public String name() {
        return "torch";
    }

    @Override
    public Backend start(String device) {
        return new TorchBackend(Libtorch.load(device, ScalarType.Float));
    }
}
