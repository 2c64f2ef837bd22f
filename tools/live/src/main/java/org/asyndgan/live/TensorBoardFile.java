package org.asyndgan.live;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.zip.CRC32C;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.live.view.Scalars;
import org.asyndgan.protocol.EventData.Drafted;
import org.asyndgan.protocol.EventData.Stepped;
import org.asyndgan.protocol.Preview;
import org.asyndgan.protocol.RunEvent;
import org.asyndgan.runtime.page.Drawing;

/**
 * Writes a TensorBoard event file, with one scalar per metric and step, and one image per probe.
 *
 * <p>The format is TensorFlow's TFRecord (length, masked CRC-32C of the length, data, masked CRC-32C of the data, all
 * little-endian) of {@code Event} messages (tensorflow/core/util/event.proto). A tag is the metric's name with its
 * first dot replaced by a slash. The trainer's tags start with {@code segmentation/} and use the trainer's step count.
 */
public final class TensorBoardFile implements AutoCloseable {

    static final String NAME = "events.out.tfevents.0000000000.asyndgan";

    private static final int MASK_DELTA = 0xa282ead8;

    private final Path folder;
    private final OutputStream out;

    /** Creates the file. All methods of this class throw {@link CodedException} ADG-512 if a write fails. */
    public TensorBoardFile(Path folder) {
        this.folder = folder;
        try {
            Files.createDirectories(folder);
            out = new BufferedOutputStream(Files.newOutputStream(folder.resolve(NAME)));
        } catch (IOException e) {
            throw writeFailure(e);
        }
        write(new ProtoMessage().number(1, 0.0).text(3, "brain.Event:2"));
    }

    /** Writes the metrics of a step or an evaluation. Other events, and all site events, are ignored. */
    public void event(RunEvent event) {
        Scalars scalars = Scalars.of(event);
        if (scalars.values().isEmpty()) {
            return;
        }
        boolean isOfGenerator = event.data() instanceof Stepped || event.data() instanceof Drafted;
        ProtoMessage summary = new ProtoMessage();
        scalars.values().forEach((name, value) -> {
            String tag = (isOfGenerator ? "" : "segmentation/") + name.replaceFirst("\\.", "/");
            summary.message(1, new ProtoMessage().text(1, tag).number(2, value.floatValue()));
        });
        write(event(event.at(), scalars.step()).message(5, summary));
    }

    public void preview(Preview preview, boolean isRgb, Instant at) {
        int channels = preview.image().dim(0);
        ProtoMessage image = new ProtoMessage()
                .number(1, (long) preview.labels().height())
                .number(2, (long) preview.labels().width() * Drawing.tiles(channels, isRgb))
                .number(3, isRgb ? 3L : 1L)
                .bytes(4, Drawing.image(preview.image(), isRgb));
        ProtoMessage value = new ProtoMessage()
                .text(1, "probe/" + (preview.probe() + 1) + "-" + preview.site())
                .message(4, image);
        write(event(at, preview.generatedBy().step()).message(5, new ProtoMessage().message(1, value)));
    }

    private static ProtoMessage event(Instant at, long step) {
        return new ProtoMessage().number(1, at.toEpochMilli() / 1000.0).number(2, step);
    }

    private void write(ProtoMessage event) {
        byte[] data = event.toByteArray();
        int size = Long.BYTES + Integer.BYTES + data.length + Integer.BYTES;
        ByteBuffer record = ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
        record.putLong(data.length).putInt(masked(record.array(), Long.BYTES));
        record.put(data).putInt(masked(data, data.length));
        try {
            out.write(record.array());
        } catch (IOException e) {
            throw writeFailure(e);
        }
    }

    /** Returns the masked CRC-32C defined by TFRecord. */
    static int masked(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        int value = (int) crc.getValue();
        return Integer.rotateRight(value, 15) + MASK_DELTA;
    }

    public void flush() {
        try {
            out.flush();
        } catch (IOException e) {
            throw writeFailure(e);
        }
    }

    @Override
    public void close() {
        try {
            out.close();
        } catch (IOException e) {
            throw writeFailure(e);
        }
    }

    private CodedException writeFailure(IOException cause) {
        return new CodedException(
                ErrorCode.TENSORBOARD_NOT_WRITTEN,
                "The TensorBoard file in " + folder + " cannot be written (" + FileErrors.reason(cause)
                        + "). Free up disk space or specify another folder with --tensorboard.",
                cause);
    }
}
