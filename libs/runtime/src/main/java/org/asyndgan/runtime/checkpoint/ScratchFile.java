package org.asyndgan.runtime.checkpoint;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;

/** A temporary file of equally sized slots. It has no name, so even a crash leaves nothing behind. Thread-safe. */
public final class ScratchFile implements AutoCloseable {

    private final Path folder;
    private final long slotBytes;
    private final ErrorCode code;
    private final RandomAccessFile file;

    /** Creates an empty file in this folder, and the folder if necessary. I/O errors are thrown with {@code code}. */
    public ScratchFile(Path folder, int slotBytes, ErrorCode code) {
        this.folder = folder;
        this.slotBytes = slotBytes;
        this.code = code;
        try {
            Path path = Files.createTempFile(Files.createDirectories(folder), "scratch", ".tmp");
            this.file = new RandomAccessFile(path.toFile(), "rw");
            Files.delete(path);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Fills one or more consecutive slots. */
    public synchronized void write(long slot, byte[] bytes) {
        try {
            file.seek(slot * slotBytes);
            file.write(bytes);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Reads {@code length} bytes that have been written, from the start of a slot. */
    public synchronized byte[] read(long slot, int length) {
        byte[] bytes = new byte[length];
        try {
            file.seek(slot * slotBytes);
            file.readFully(bytes);
        } catch (IOException e) {
            throw failure(e);
        }
        return bytes;
    }

    @Override
    public synchronized void close() {
        try {
            file.close();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private CodedException failure(IOException e) {
        return new CodedException(
                code,
                "A temporary file in " + folder + " cannot be used: " + FileErrors.reason(e)
                        + ". Check that the folder is writable and that its disk has free space.",
                e);
    }
}
