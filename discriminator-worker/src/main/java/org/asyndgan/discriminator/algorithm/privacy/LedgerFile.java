package org.asyndgan.discriminator.algorithm.privacy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import org.asyndgan.base.AtomicFile;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.Sha256;

/**
 * The append-only file of a ledger. Each line is one entry with tab-separated fields; the last field is a hash of the
 * line and the previous hash.
 *
 * <p>An unterminated last line is left over from a crash and is truncated. Any other hash mismatch means that the file
 * was modified.
 */
final class LedgerFile implements AutoCloseable {

    private static final String NAME = "ledger.log";
    private static final int HASH_BYTES = 16;

    private final Path path;
    private final FileChannel channel;
    private String hash;

    private LedgerFile(Path path, FileChannel channel, String hash) {
        this.path = path;
        this.channel = channel;
        this.hash = hash;
    }

    static boolean isIn(Path folder) {
        return Files.exists(folder.resolve(NAME));
    }

    /** Reads a ledger without locking it. If this process has the ledger open, calling this releases its lock. */
    static List<LedgerEntry> read(Path folder) {
        Path path = folder.resolve(NAME);
        try {
            return content(path, Files.readAllBytes(path)).entries();
        } catch (IOException e) {
            throw unusable(path, e);
        }
    }

    /**
     * Opens or creates a folder's ledger with an exclusive lock.
     *
     * @param entries receives the existing entries
     */
    static LedgerFile open(Path folder, Consumer<LedgerEntry> entries) {
        Path path = folder.resolve(NAME);
        FileChannel channel = null;
        try {
            Files.createDirectories(folder);
            channel = FileChannel.open(
                    path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
            if (isLocked(channel)) {
                throw new CodedException(
                        ErrorCode.LEDGER_UNUSABLE,
                        "Ledger " + path + " is in use by another process. Only one run at a time can write to a"
                                + " data set's ledger; wait for the other run, or stop it.");
            }
            // Read through the locked channel: on POSIX, closing any other channel to the file would release the lock.
            Content content = content(path, Channels.newInputStream(channel).readAllBytes());
            channel.truncate(content.bytes());
            channel.position(content.bytes());
            AtomicFile.syncFolder(folder);
            content.entries().forEach(entries);
            return new LedgerFile(path, channel, content.hash());
        } catch (IOException e) {
            closeQuietly(channel);
            throw unusable(path, e);
        } catch (CodedException e) {
            closeQuietly(channel);
            throw e;
        }
    }

    private static boolean isLocked(FileChannel channel) throws IOException {
        try {
            return channel.tryLock() == null;
        } catch (OverlappingFileLockException e) {
            return true;
        }
    }

    private static void closeQuietly(FileChannel channel) {
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Content content(Path path, byte[] bytes) {
        List<LedgerEntry> entries = new ArrayList<>();
        String hash = "";
        int start = 0;
        for (int i = 0; i < bytes.length; i++) {
            if (bytes[i] == '\n') {
                String line = new String(bytes, start, i - start, StandardCharsets.UTF_8);
                int last = line.lastIndexOf('\t');
                String text = last < 0 ? line : line.substring(0, last);
                hash = hash(hash, text);
                if (last < 0 || !line.substring(last + 1).equals(hash)) {
                    throw damaged(path, entries.size() + 1, "has a wrong hash");
                }
                entries.add(entry(path, entries.size() + 1, text));
                start = i + 1;
            }
        }
        return new Content(entries, hash, start);
    }

    private static LedgerEntry entry(Path path, int number, String text) {
        try {
            return LedgerEntry.of(Arrays.asList(text.split("\t", -1)));
        } catch (IllegalArgumentException e) {
            throw damaged(path, number, "cannot be read: " + e.getMessage());
        }
    }

    private static CodedException damaged(Path path, int line, String why) {
        return new CodedException(
                ErrorCode.LEDGER_UNUSABLE,
                "Line " + line + " of ledger " + path + " " + why
                        + ", so the spent budget is unknown. Restore it from a backup that is not older than the"
                        + " last run.");
    }

    private static CodedException unusable(Path path, IOException why) {
        return new CodedException(
                ErrorCode.LEDGER_UNUSABLE,
                "Ledger " + path + " cannot be read or written (" + FileErrors.reason(why)
                        + "), so private training cannot continue. Free space, or fix the folder's permissions.",
                why);
    }

    /** Appends an entry atomically. It survives a process crash, and after {@link #force} also a power failure. */
    void add(LedgerEntry entry) {
        String text = String.join("\t", entry.fields());
        String next = hash(hash, text);
        try {
            write((text + "\t" + next + "\n").getBytes(StandardCharsets.UTF_8));
            hash = next;
        } catch (IOException e) {
            throw unusable(path, e);
        }
    }

    private void write(byte[] line) throws IOException {
        long end = channel.position();
        try {
            Channels.newOutputStream(channel).write(line);
        } catch (IOException e) {
            cutBack(end, e);
            throw e;
        }
    }

    /** Removes a partly written line. */
    private void cutBack(long end, IOException failed) {
        try {
            channel.truncate(end);
        } catch (IOException e) {
            failed.addSuppressed(e);
        }
    }

    /** Syncs all appended entries to disk. */
    void force() {
        try {
            channel.force(true);
        } catch (IOException e) {
            throw unusable(path, e);
        }
    }

    /** Returns the file's inode number, which identifies copies; empty if the file system has no inodes. */
    String place() {
        try {
            return isUnix() ? String.valueOf(Files.getAttribute(path, "unix:ino")) : "";
        } catch (IOException e) {
            throw unusable(path, e);
        }
    }

    private boolean isUnix() {
        return path.getFileSystem().supportedFileAttributeViews().contains("unix");
    }

    Path path() {
        return path;
    }

    private static String hash(String before, String text) {
        byte[] digest = Sha256.newDigest().digest((before + "\n" + text).getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(digest, 0, HASH_BYTES);
    }

    @Override
    public void close() {
        closeQuietly(channel);
    }

    /** The parsed file; {@code bytes} is the length of all complete lines. */
    private record Content(List<LedgerEntry> entries, String hash, long bytes) {}
}
