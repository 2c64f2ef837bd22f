package org.asyndgan.runtime.setting;

import org.asyndgan.nn.backend.Engine;

/**
 * The compute backend of a worker. A replay must use the same backend.
 *
 * @param backend {@code nd4j}, or {@code torch} if its module is on the class path
 * @param device {@code cpu} or {@code cuda}; applies only to torch
 */
@SettingsGroup(prefix = "asyndgan.engine")
public record EngineProperties(
        @Default("nd4j") String backend, @Default("cpu") String device) {

    /** Selects this backend for the process; 0 threads keeps the default. Call it before opening a network. */
    public void activate(int threads) {
        Engine.use(backend, device);
        if (threads > 0) {
            Engine.useThreads(threads);
        }
    }
}
