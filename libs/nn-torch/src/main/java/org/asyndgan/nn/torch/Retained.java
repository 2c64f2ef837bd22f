package org.asyndgan.nn.torch;

import java.util.ArrayList;
import java.util.List;
import org.bytedeco.pytorch.Tensor;

/** Tensors that outlive the scope that created them, until they are released together. */
final class Retained {

    private final List<Tensor> held = new ArrayList<>();

    /** Retains a tensor and returns a new handle to it, since the given handle may belong to a short-lived tuple. */
    Tensor keep(Tensor tensor) {
        Tensor handle = new Tensor(tensor).retainReference();
        held.add(handle);
        return handle;
    }

    void release() {
        held.forEach(Tensor::releaseReference);
        held.clear();
    }
}
