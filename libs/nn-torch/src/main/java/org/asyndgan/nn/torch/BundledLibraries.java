package org.asyndgan.nn.torch;

import java.io.File;
import java.io.IOException;
import java.util.List;
import org.bytedeco.javacpp.Loader;
import org.bytedeco.openblas.global.openblas;

/**
 * Keeps the libraries of another PyTorch out of the process, on Linux.
 *
 * <p>JavaCPP unpacks and loads some libraries before their dependencies. The linker then searches the machine for those,
 * and two versions of libtorch in one process crash the JVM.
 */
final class BundledLibraries {

    /** Each depends only on earlier ones, on OpenBLAS and, in the GPU build, on CUDA. */
    private static final List<String> FILES =
            List.of("libgomp.so.1", "libc10.so", "libtorch_cpu.so", "libc10_cuda.so", "libtorch_cuda.so");

    private static final List<String> BUILDS = List.of("", "-gpu");

    private BundledLibraries() {}

    /** Unpacks and loads those that are on the class path. Call it before the first use of a class of libtorch. */
    static void load() throws IOException {
        Loader.load(openblas.class);
        for (String build : BUILDS) {
            for (String name : FILES) {
                String resource = "/org/bytedeco/pytorch/" + Loader.getPlatform() + build + "/" + name;
                File file = Loader.cacheResource(BundledLibraries.class, resource);
                if (file != null) {
                    tryToLoad(file);
                }
            }
        }
    }

    @SuppressWarnings("restricted") // the launcher enables native access
    private static void tryToLoad(File file) {
        try {
            System.load(file.getAbsolutePath());
        } catch (UnsatisfiedLinkError e) {
            // JavaCPP tries the unpacked file again after it has loaded CUDA, and reports a failure then.
        }
    }
}
