package org.asyndgan.nn.kernel;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.bytedeco.openblas.presets.openblas_nolapack;
import org.nd4j.linalg.factory.Nd4j;
import org.nd4j.linalg.factory.Nd4jBackend;
import org.nd4j.nativeblas.NativeOps;
import org.nd4j.nativeblas.NativeOpsHolder;

/**
 * Selects ND4J's native build and loads it on first use.
 *
 * <p>Results are bitwise reproducible only for the same thread count, because oneDNN splits its sums by thread.
 */
public final class NativeLibrary {

    private static final String EXTENSION = "org.bytedeco.javacpp.platform.extension";

    /**
     * System property that names a folder of unpacked native libraries, with the subfolder {@code common} and one per
     * build, such as {@code onednn-avx2}. Missing libraries are unpacked from the jars.
     */
    private static final String NATIVE_FOLDER = "org.asyndgan.machine-code";

    /** The thread count last set from this thread; OpenMP stores it per calling thread. */
    private static final ThreadLocal<Integer> OMP_THREADS = ThreadLocal.withInitial(() -> 0);

    /** A class of ND4J's CUDA build, which the Maven profile {@code cuda} adds. */
    private static final String CUDA_BACKEND = "org/nd4j/linalg/jcublas/JCublasBackend.class";

    /** The build on the class path. Cached, because every convolution needs it. */
    private static final String BEST_BUILD = bestBuild(NativeLibrary.class.getClassLoader());

    /** Set to false by nn/pom.xml in the tests' double-precision copy, because oneDNN has no 64-bit kernels. */
    private static final boolean USE_BLOCKED_KERNEL = true;

    private static boolean isConfigured;

    private NativeLibrary() {}

    /** Returns a line for the start-up log, such as {@code ND4J 1.0.0-M2.1 CPU onednn-avx2, 2 threads}. */
    public static String describe() {
        return library() + ", " + Threads.describe();
    }

    /** Identifies what bitwise reproducibility depends on: library, build, hardware model and thread count. */
    public static String fingerprint() {
        String gpu = Native.ON_GPU ? " and " + Native.OPS.getDeviceName(0) : "";
        return library() + " on " + Hardware.processor() + gpu + ", " + Threads.describe();
    }

    private static String library() {
        String device = Native.ON_GPU ? "CUDA" : "CPU " + build();
        String kernels = !Native.ON_GPU && hasBlockedConvolutions() ? " and blocked oneDNN " + OneDnn.VERSION : "";
        return "ND4J " + version() + " " + device + kernels;
    }

    /** Whether {@link BlockedConvolution} is available; loads no library. */
    static boolean hasBlockedConvolutions() {
        return USE_BLOCKED_KERNEL && isLinux() && build().startsWith("onednn-");
    }

    private static boolean isLinux() {
        return System.getProperty("os.name").toLowerCase(Locale.ROOT).contains("linux");
    }

    /** Whether convolutions run on a GPU, in which case their operands are copied to and from the device. */
    public static boolean isOnGpu() {
        return Native.ON_GPU;
    }

    /** The selected native build, such as {@code onednn-avx2}; {@code plain} on platforms with only one. */
    public static String build() {
        String extension = System.getProperty(EXTENSION, BEST_BUILD);
        return extension.isEmpty() ? "plain" : extension.replaceFirst("^-", "");
    }

    /**
     * Returns an error message if the CUDA build does not support a device.
     *
     * <p>nd4j-cuda-11.6 has binaries for compute capabilities 3.7 to 8.6 and no PTX for later ones; code for 8.6 also
     * runs on 8.9.
     */
    static Optional<String> deviceError(String name, int major, int minor) {
        boolean tooOld = major < 3 || (major == 3 && minor < 7);
        if (!tooOld && major <= 8) {
            return Optional.empty();
        }
        return Optional.of("The GPU " + name + " has compute capability " + major + "." + minor
                + ", but ND4J 1.0.0-M2.1 for CUDA 11.6 has code for 3.7 to 8.9 only (Kepler K80 to Ada). Use --engine torch,"
                + " or select another GPU with CUDA_VISIBLE_DEVICES.");
    }

    /** Asks the driver for a device, and returns the reason if ND4J cannot compute on a GPU. */
    public static Optional<String> gpuError() {
        if (!build().equals("cudnn")) {
            return Optional.of("its CUDA build (-Pcuda) is not on the class path");
        }
        configure();
        try {
            // ND4J's own search would print a stack trace, and then try the CPU.
            ServiceLoader.load(Nd4jBackend.class).forEach(Nd4jBackend::canRun);
            return Optional.empty();
        } catch (LinkageError e) {
            return Optional.of("CUDA cannot be loaded ("
                    + Objects.requireNonNullElse(e.getCause(), e).getMessage() + ")");
        } catch (RuntimeException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the suffix of the native jar's classifier. ND4J prefers its CUDA build whenever that is present. */
    static String bestBuild(ClassLoader classPath) {
        if (classPath.getResource(CUDA_BACKEND) != null) {
            return "-cudnn";
        }
        if (System.getProperty("os.arch").equals("aarch64")) {
            return "";
        }
        // oneDNN generates its kernels for the processor, so they use AVX-512 in this build too.
        return "-onednn-avx2";
    }

    /** Whether the processor has the AVX-512 instructions that oneDNN needs; loads no library. */
    public static boolean supportsAvx512() {
        if (!isLinux()) {
            return false;
        }
        try {
            String cpu = Files.readString(Path.of("/proc/cpuinfo"));
            return cpu.contains(" avx512f")
                    && cpu.contains(" avx512vl")
                    && cpu.contains(" avx512bw")
                    && cpu.contains(" avx512dq");
        } catch (IOException e) {
            return false;
        }
    }

    private static String version() {
        String version = Nd4j.class.getPackage().getImplementationVersion();
        return version == null ? "1.0.0-M2.1" : version;
    }

    /** Applies the thread count to the calling thread and returns the native operations. */
    static NativeOps ops() {
        NativeOps ops = Native.OPS;
        int threads = Threads.count();
        if (OMP_THREADS.get() != threads) {
            ops.setOmpNumThreads(threads);
            Nd4j.getEnvironment().setMaxMasterThreads(threads);
            // OpenBLAS would use every core. Beside oneDNN it multiplies only small matrices, for which one is enough.
            openblas_nolapack.blas_set_num_threads(hasBlockedConvolutions() ? 1 : threads);
            OMP_THREADS.set(threads);
        }
        return ops;
    }

    /** Tells JavaCPP which libraries to load. It reads these properties once, before it loads the first library. */
    static synchronized void configure() {
        if (isConfigured) {
            return;
        }
        isConfigured = true;
        System.getProperties().putIfAbsent("org.nd4j.log.initialization", "false");
        System.getProperties().putIfAbsent("org.nd4j.avx.ignore", "true");
        // Arrays are closed explicitly; by default JavaCPP would limit native memory by the heap size.
        System.getProperties().putIfAbsent("org.bytedeco.javacpp.maxBytes", "0");
        System.getProperties().putIfAbsent("org.bytedeco.javacpp.maxPhysicalBytes", "0");
        System.getProperties().putIfAbsent(EXTENSION, BEST_BUILD);
        Optional.ofNullable(System.getProperty(NATIVE_FOLDER)).map(Path::of).ifPresent(NativeLibrary::lookIn);
    }

    private static void lookIn(Path code) {
        if (Files.isDirectory(code.resolve(build()))) {
            System.getProperties().putIfAbsent("org.bytedeco.javacpp.pathsFirst", "true");
            System.setProperty(
                    "java.library.path",
                    String.join(
                            File.pathSeparator,
                            code.resolve(build()).toString(),
                            code.resolve("common").toString(),
                            System.getProperty("java.library.path", "")));
        }
    }

    /** Loads ND4J on first use. */
    private static final class Native {

        static final NativeOps OPS = load();
        static final boolean ON_GPU = !Nd4j.getEnvironment().isCPU();

        private static NativeOps load() {
            configure();
            boolean onCpu = Nd4j.getEnvironment().isCPU();
            NativeOps ops = NativeOpsHolder.getInstance().getDeviceNativeOps();
            if (!onCpu) {
                requireSupportedDevices(ops);
            }
            return ops;
        }

        private static void requireSupportedDevices(NativeOps ops) {
            for (int device = 0; device < ops.getAvailableDevices(); device++) {
                Optional<String> error =
                        deviceError(ops.getDeviceName(device), ops.getDeviceMajor(device), ops.getDeviceMinor(device));
                if (error.isPresent()) {
                    throw new CodedException(ErrorCode.GPU_UNSUPPORTED, error.get());
                }
            }
        }
    }
}
