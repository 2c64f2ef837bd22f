package org.asyndgan.base;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.Set;

/** Turns JVM errors into messages with a remedy. */
public final class JvmErrors {

    private JvmErrors() {}

    /** Returns a message with an error code if memory ran out or a native library failed to load. */
    public static Optional<String> message(Throwable thrown) {
        Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Throwable cause = thrown; cause != null && seen.add(cause); cause = cause.getCause()) {
            if (cause instanceof OutOfMemoryError) {
                return Optional.of("Out of memory (" + cause.getMessage() + "). Raise the heap limit with"
                        + " JDK_JAVA_OPTIONS=-Xmx4g, or use smaller batches or images. A worker resumes from its last"
                        + " snapshot. (" + ErrorCode.OUT_OF_MEMORY + ")");
            }
            // JavaCPP attaches the system's reason as the cause.
            if (cause instanceof UnsatisfiedLinkError
                    && String.valueOf(cause.getCause()).contains("libgomp.so.1: cannot open")) {
                return Optional.of(
                        ErrorCode.NATIVE_LIBRARY_NOT_LOADED.appendTo("The engine needs the OpenMP library, which is"
                                + " missing. Install the package libgomp1 (Debian, Ubuntu) or libgomp (Red Hat)."));
            }
            if (cause instanceof UnsatisfiedLinkError) {
                return Optional.of("A native library cannot be loaded (" + cause.getMessage()
                        + "). Libraries are unpacked into the temporary folder and into ~/.javacpp; if those are full"
                        + " or mounted noexec, choose others with JDK_JAVA_OPTIONS=\"-Djava.io.tmpdir=DIR"
                        + " -Dorg.bytedeco.javacpp.cachedir=DIR\". (" + ErrorCode.NATIVE_LIBRARY_NOT_LOADED + ")");
            }
        }
        return Optional.empty();
    }
}
