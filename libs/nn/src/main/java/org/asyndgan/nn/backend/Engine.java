package org.asyndgan.nn.backend;

import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.TreeMap;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.nn.kernel.Hardware;
import org.asyndgan.nn.kernel.NativeLibrary;
import org.asyndgan.nn.kernel.Threads;

/**
 * The process-wide choice of backend, device and thread count.
 *
 * <p>Until {@link #use} is called, the system properties {@value #BACKEND} and {@value #DEVICE} apply. The default is
 * nd4j on the CPU.
 */
public final class Engine {

    /** The system property for the backend: {@code nd4j}, or {@code torch} if its module is on the class path. */
    public static final String BACKEND = "asyndgan.engine.backend";

    /** The system property for the device: {@code cpu} or {@code cuda}. */
    public static final String DEVICE = "asyndgan.engine.device";

    private static final String CPU = "cpu";
    private static final String CUDA = "cuda";

    private static Backend backend;

    private Engine() {}

    public static synchronized Backend backend() {
        if (backend == null) {
            use(System.getProperty(BACKEND, Nd4jBackend.NAME), System.getProperty(DEVICE, CPU));
        }
        return backend;
    }

    /**
     * Selects the backend for networks that are opened afterwards.
     *
     * @param name of a backend
     * @param device {@code cpu} or {@code cuda}
     * @throws CodedException ADG-638 if there is no such backend or device on this class path or machine
     */
    public static synchronized void use(String name, String device) {
        if (!device.equals(CPU) && !device.equals(CUDA)) {
            throw refused("The device must be cpu or cuda, not " + device + "; set asyndgan.engine.device (--device).");
        }
        if (name.equals(Nd4jBackend.NAME)) {
            requireDevice(device);
            backend = new Nd4jBackend();
            return;
        }
        Map<String, Backend.Provider> providers = providers();
        Backend.Provider provider = providers.get(name);
        if (provider == null) {
            String others = providers.isEmpty() ? "" : " and " + String.join(", ", providers.keySet());
            throw refused("There is no engine " + name + " on the class path; engines are " + Nd4jBackend.NAME + others
                    + ". Start with ./asyndgan --engine torch, which adds that engine, or set"
                    + " asyndgan.engine.backend to one of them.");
        }
        backend = provider.start(device);
    }

    private static CodedException refused(String why) {
        return new CodedException(ErrorCode.UNKNOWN_ENGINE, why);
    }

    /** ND4J has no device option: it uses CUDA automatically if its CUDA build is on the class path. */
    private static void requireDevice(String device) {
        if (device.equals(CUDA)) {
            NativeLibrary.gpuError().ifPresent(reason -> {
                throw refused("ND4J found no GPU: " + reason + ". It needs NVIDIA's driver, CUDA 11.6 and cuDNN 8.3."
                        + " Use --engine torch for a current GPU, or omit --device to run on the CPU.");
            });
        }
    }

    private static Map<String, Backend.Provider> providers() {
        var found = new TreeMap<String, Backend.Provider>();
        try {
            ServiceLoader.load(Backend.Provider.class).forEach(provider -> found.put(provider.name(), provider));
        } catch (ServiceConfigurationError e) {
            throw new CodedException(
                    ErrorCode.UNKNOWN_ENGINE,
                    "An engine on the class path cannot be loaded: " + e.getMessage() + ".",
                    e);
        }
        return found;
    }

    /**
     * Sets the number of threads, for all networks from their next pass on.
     *
     * @param count at least 1; workers on the same machine should divide its cores between them
     */
    public static void useThreads(int count) {
        Threads.use(count);
    }

    /** Returns a sentence if this machine has an NVIDIA GPU, but the networks compute on the CPU. */
    public static Optional<String> unusedGpu() {
        return Hardware.hasGpu()
                        && System.getProperty(DEVICE, CPU).equals(CPU)
                        && backend().isOnHost()
                ? Optional.of("This machine has a GPU (" + Hardware.gpus()
                        + "), which is not used. Add --device cuda to use it.")
                : Optional.empty();
    }

    /** How many networks it takes to fill the cores; 1 on a GPU. */
    public static int networksAtOnce() {
        return backend().isOnHost() ? Threads.networksAtOnce() : 1;
    }

    /** Returns a line for the start-up log, such as {@code ND4J 1.0.0-M2.1 CPU onednn-avx2, 2 threads}. */
    public static String describe() {
        return backend().describe();
    }

    /** Returns the fingerprint of the current backend; see {@link Backend#fingerprint}. */
    public static String fingerprint() {
        return backend().fingerprint();
    }
}
