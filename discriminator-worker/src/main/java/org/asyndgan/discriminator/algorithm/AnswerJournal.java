package org.asyndgan.discriminator.algorithm;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.PrivateFiles;
import org.asyndgan.base.Sha256;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.protocol.port.SiteInbox;

/**
 * The site's own write-ahead record of what it has answered in a run.
 *
 * <p>After a reconnection a site restores a snapshot and replays the log, which the centre controls. This journal says
 * which batches that replay must contain, so the centre cannot make the site answer twice from the same weights.
 *
 * <p>The file has a header and a ring of the latest gradients' offsets and hashes. It is allocated once and overwritten
 * in place, which also works on a full disk. Each change is durable when its method returns; otherwise the method throws
 * ADG-403. Not thread-safe.
 */
public final class AnswerJournal {

    /** Far more gradients than a site sends between two snapshots. */
    private static final int MAX_ENTRIES = 1 << 16;

    /** The capacity is part of the file's format, so it does not follow the limits on answers, which it exceeds. */
    private static final int SPARE_ENTRIES = 128;

    private static final int HASH_BYTES = 16;
    private static final int ENTRY_BYTES = Long.BYTES + HASH_BYTES;

    private final Optional<Path> file;
    private final String engine;
    private final int capacity;
    private final ByteBuffer entries;
    private Header header = Header.EMPTY;

    private AnswerJournal(Optional<Path> file, RunSettings run, String engine) {
        this.file = file;
        this.engine = engine;
        this.capacity = (int) Math.min(MAX_ENTRIES, 2 * (run.steps() + run.draftSteps()) + SPARE_ENTRIES);
        this.entries = ByteBuffer.allocate(capacity * ENTRY_BYTES);
    }

    /** Returns a journal for a site whose process never restarts. */
    public static AnswerJournal inMemory(RunSettings run) {
        return new AnswerJournal(Optional.empty(), run, "");
    }

    /**
     * Opens a run's journal, or creates an empty one.
     *
     * @param engine identifies what determines the rounding of gradients: engine, processor and threads
     * @throws CodedException ADG-403 if the file is damaged or cannot be read or created
     */
    public static AnswerJournal open(Path file, RunSettings run, String engine) {
        AnswerJournal journal = new AnswerJournal(Optional.of(file), run, engine);
        if (!Files.exists(file)) {
            try {
                PrivateFiles.write(file, Arrays.copyOf(Header.EMPTY.bytes(), journal.fileBytes()));
            } catch (IOException e) {
                throw unusable(file, e);
            }
        }
        journal.withLock(journal::read);
        return journal;
    }

    /** Reads the counts of a journal that a worker may be writing; empty if the file is missing or unreadable. */
    public static Optional<Counts> countsIn(Path file) {
        // Closing any channel of a file releases all locks of this process on it.
        synchronized (AnswerJournal.class) {
            try (FileChannel channel = FileChannel.open(file, READ)) {
                channel.lock(0, Long.MAX_VALUE, /* shared= */ true);
                Header header = Header.read(channel);
                return Optional.of(new Counts(header.count(), header.drafts()));
            } catch (IOException _) {
                return Optional.empty();
            }
        }
    }

    /** The answers that a site has sent in a run, and the denoiser's part of them. */
    public record Counts(long answers, long drafts) {}

    /** Takes over the file. An older worker with the same state folder gets ADG-121 at its next answer. */
    void claim() {
        withLock(channel -> {
            read(channel);
            header = header.withNextOwner();
            write(channel, 0, header.bytes());
        });
    }

    /** Returns the number of gradients sent so far, by the denoiser and the discriminator together. */
    public long count() {
        return header.count();
    }

    /** Returns the number of gradients that the denoiser has sent so far. */
    public long drafts() {
        return header.drafts();
    }

    /** Whether the site may answer from the denoiser with this fingerprint: it has not answered from another. */
    public boolean allowsDenoiser(long fingerprint) {
        return header.denoiser() == 0 || header.denoiser() == fingerprint;
    }

    /** The discriminator's optimiser steps at the latest gradient. */
    long steps() {
        return header.steps();
    }

    /** The offset after the latest record that was answered or refused. */
    long position() {
        return header.position();
    }

    /**
     * Whether the last answer in the log may have this position. Crashes may have lost the latest answers, and retention
     * may have deleted all of them.
     */
    boolean agreesWith(long loggedPosition) {
        return loggedPosition == 0 || (loggedPosition >= header.acknowledged() && loggedPosition <= header.position());
    }

    /** Whether all gradients after the first {@code answers} are still recorded, and were computed on this engine. */
    boolean canReplayAfter(long answers) {
        return header.count() - answers <= capacity && header.engineHash() == engine.hashCode();
    }

    /** The offset of the batch that was answered after the first {@code answers}. */
    long offsetAfter(long answers) {
        return entries.getLong(slot(answers));
    }

    /** Whether this batch was answered after the first {@code answers}, by a discriminator with this many steps. */
    boolean contains(long answers, long steps, SiteInbox.Received received) {
        return entries.slice(slot(answers), ENTRY_BYTES).equals(ByteBuffer.wrap(entry(steps, received)));
    }

    /** Records a gradient before it is sent, with the discriminator's steps before and after it and the denoiser's fingerprint. */
    void addGradient(SiteInbox.Received received, long stepsBefore, long stepsAfter, long denoiser, long acknowledged) {
        boolean isDraft = received.batch().isDraft();
        entries.put(slot(header.count()), entry(stepsBefore, received));
        save(new Header(
                header.owner(),
                header.count() + 1,
                header.drafts() + (isDraft ? 1 : 0),
                isDraft ? denoiser : header.denoiser(),
                stepsAfter,
                received.offset() + 1,
                acknowledged,
                engine.hashCode()));
    }

    /**
     * Records a refusal before it is sent.
     *
     * @param answers the site's count of gradients, which exceeds the journal's if the file was lost
     * @param drafts the denoiser's part of them
     */
    void addRefusal(long position, long answers, long drafts, long acknowledged) {
        save(new Header(
                header.owner(),
                Math.max(header.count(), answers),
                Math.max(header.drafts(), drafts),
                header.denoiser(),
                header.steps(),
                position,
                acknowledged,
                header.engineHash()));
    }

    private byte[] entry(long steps, SiteInbox.Received received) {
        return ByteBuffer.allocate(ENTRY_BYTES)
                .putLong(received.offset())
                .put(hash(steps, received.batch()), 0, HASH_BYTES)
                .array();
    }

    /** Hashes the engine, the discriminator's steps, and everything in a batch that determines its answer. */
    private byte[] hash(long steps, SyntheticBatch batch) {
        MessageDigest digest = Sha256.newDigest();
        digest.update(engine.getBytes(StandardCharsets.UTF_8));
        ByteBuffer head = ByteBuffer.allocate(5 * Long.BYTES);
        head.putLong(steps).putLong(batch.id().sequence()).putLong(batch.size());
        head.putLong(batch.generatedBy().epoch()).putLong(batch.generatedBy().step());
        digest.update(head.flip());
        for (MaskUse use : batch.masks()) {
            digest.update(use.mask().getBytes(StandardCharsets.UTF_8));
            digest.update((byte) use.flip());
            digest.update(ByteBuffer.allocate(2 * Integer.BYTES)
                    .putInt(use.top())
                    .putInt(use.left())
                    .flip());
        }
        batch.noise().forEach(level -> digest.update((byte) level.index()));
        ByteBuffer images = ByteBuffer.allocate(batch.images().size() * Float.BYTES);
        images.asFloatBuffer().put(batch.images().buffer());
        digest.update(images);
        return digest.digest();
    }

    private int slot(long answers) {
        return (int) (answers % capacity) * ENTRY_BYTES;
    }

    private int fileBytes() {
        return Header.BYTES + entries.capacity();
    }

    private void save(Header next) {
        int slot = slot(header.count());
        withLock(channel -> {
            if (!Header.read(channel).equals(header)) {
                throw new CodedException(
                        ErrorCode.WORKER_FENCED,
                        "A newer worker uses this site's state folder, so this one exits. Run only one worker per site.");
            }
            write(channel, Header.BYTES + slot, Arrays.copyOfRange(entries.array(), slot, slot + ENTRY_BYTES));
            write(channel, 0, next.bytes());
            channel.force(false);
        });
        header = next;
    }

    private void read(FileChannel channel) throws IOException {
        if (channel.size() != fileBytes()) {
            throw new IOException("it has the wrong size");
        }
        header = Header.read(channel);
        entries.put(0, Channels.newInputStream(channel).readAllBytes());
    }

    private static void write(FileChannel channel, int position, byte[] bytes) throws IOException {
        Channels.newOutputStream(channel.position(position)).write(bytes);
    }

    private void withLock(FileAction action) {
        if (file.isEmpty()) {
            return;
        }
        // A file lock excludes only other processes.
        synchronized (AnswerJournal.class) {
            try (FileChannel channel = FileChannel.open(file.get(), READ, WRITE)) {
                channel.lock();
                action.accept(channel);
            } catch (IOException e) {
                throw unusable(file.get(), e);
            }
        }
    }

    private static CodedException unusable(Path file, IOException e) {
        return new CodedException(
                ErrorCode.ANSWER_JOURNAL_UNUSABLE,
                "The answer journal " + file + " cannot be used (" + FileErrors.reason(e)
                        + "), so the site cannot send gradients. Free space and make the state folder writable; if the"
                        + " file is damaged, decline the run.",
                e);
    }

    private interface FileAction {
        void accept(FileChannel channel) throws IOException;
    }

    /**
     * The start of the file, followed by its checksum. It fits into one disk sector.
     *
     * @param owner the number of claims so far
     * @param denoiser the fingerprint of the denoiser that has answered, or 0
     * @param acknowledged the position of the last answer that the brokers had stored when this header was written
     */
    private record Header(
            long owner,
            long count,
            long drafts,
            long denoiser,
            long steps,
            long position,
            long acknowledged,
            long engineHash) {

        static final int BYTES = 9 * Long.BYTES;
        static final Header EMPTY = new Header(0, 0, 0, 0, 0, 0, 0, 0);

        static Header read(FileChannel channel) throws IOException {
            byte[] bytes = Channels.newInputStream(channel).readNBytes(BYTES);
            ByteBuffer in = ByteBuffer.wrap(Arrays.copyOf(bytes, BYTES));
            var header = new Header(
                    in.getLong(),
                    in.getLong(),
                    in.getLong(),
                    in.getLong(),
                    in.getLong(),
                    in.getLong(),
                    in.getLong(),
                    in.getLong());
            if (!Arrays.equals(header.bytes(), bytes)) {
                throw new IOException("its checksum is wrong");
            }
            return header;
        }

        Header withNextOwner() {
            return new Header(owner + 1, count, drafts, denoiser, steps, position, acknowledged, engineHash);
        }

        byte[] bytes() {
            ByteBuffer out = ByteBuffer.allocate(BYTES);
            out.putLong(owner).putLong(count).putLong(drafts).putLong(denoiser).putLong(steps);
            out.putLong(position).putLong(acknowledged).putLong(engineHash);
            CRC32 checksum = new CRC32();
            checksum.update(out.array(), 0, out.position());
            return out.putLong(checksum.getValue()).array();
        }
    }
}
