package org.asyndgan.runtime.telemetry;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/** Reads the resident set size of a process. Supported on Linux only. */
public final class ResidentMemory {

    private ResidentMemory() {}

    /** Returns the size in KiB; empty if the process has exited or the platform is not supported. */
    public static OptionalLong kib(long pid) {
        try {
            return Files.readAllLines(Path.of("/proc", String.valueOf(pid), "status")).stream()
                    .filter(line -> line.startsWith("VmRSS:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D+", "")))
                    .findFirst();
        } catch (IOException e) {
            return OptionalLong.empty();
        }
    }
}
