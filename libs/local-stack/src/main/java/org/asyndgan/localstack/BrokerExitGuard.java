package org.asyndgan.localstack;

import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.utils.internals.Exit;

/**
 * Prevents the embedded broker from terminating the JVM.
 *
 * <p>Kafka calls exit or halt when it cannot write to disk. Here the call throws instead, and
 * {@link LocalBroker#requireHealthy} reports the failure.
 */
final class BrokerExitGuard {

    private static final AtomicReference<String> REASON = new AtomicReference<>();

    static {
        Exit.setExitProcedure(BrokerExitGuard::intercept);
        Exit.setHaltProcedure(BrokerExitGuard::intercept);
    }

    private BrokerExitGuard() {}

    /** Installs the guard and clears any earlier exit request. */
    static void watch() {
        REASON.set(null);
    }

    static boolean isExitRequested() {
        return REASON.get() != null;
    }

    private static void intercept(int status, String message) {
        REASON.compareAndSet(null, "status " + status + (message == null ? "" : ", " + message));
        throw new IllegalStateException("Kafka tried to exit this process: " + REASON.get());
    }
}
