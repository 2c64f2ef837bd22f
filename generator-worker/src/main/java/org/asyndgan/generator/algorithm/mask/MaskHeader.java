package org.asyndgan.generator.algorithm.mask;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.asyndgan.imaging.image.FieldOfView;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.protocol.PatientCount;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SlicePosition;

/**
 * Everything about a {@link SharedMask} except its site and pixels. Its bytes are only kept in a {@link MaskStore}, which
 * does not outlive the process, so their format needs no version.
 *
 * @param offset the position of the mask in its site's mask topic
 */
record MaskHeader(
        String id,
        long offset,
        int height,
        int width,
        FieldOfView view,
        boolean isCommonSize,
        boolean isGreySite,
        int classes,
        boolean hasUnknown,
        Optional<SlicePosition> slice,
        List<PatientCount> patients,
        BitSet incomplete) {

    static MaskHeader of(SharedMask mask, long offset) {
        LabelMap labels = mask.labels();
        BitSet incomplete = new BitSet();
        mask.incomplete().forEach(incomplete::set);
        return new MaskHeader(
                mask.id(),
                offset,
                labels.height(),
                labels.width(),
                mask.fieldOfView(),
                mask.isCommonSize(),
                mask.isGreySite(),
                labels.classes(),
                mask.unknown().isPresent(),
                mask.slice(),
                mask.patients(),
                incomplete);
    }

    byte[] toBytes() {
        var bytes = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(bytes)) {
            out.writeUTF(id);
            out.writeLong(offset);
            out.writeInt(height);
            out.writeInt(width);
            for (int side : new int[] {view.height(), view.width(), view.sourceHeight(), view.sourceWidth()}) {
                out.writeInt(side);
            }
            out.writeBoolean(isCommonSize);
            out.writeBoolean(isGreySite);
            out.writeInt(classes);
            out.writeBoolean(hasUnknown);
            out.writeBoolean(slice.isPresent());
            if (slice.isPresent()) {
                out.writeLong(slice.get().volume());
                out.writeInt(slice.get().index());
                out.writeDouble(slice.get().spacing());
            }
            out.writeInt(patients.size());
            for (PatientCount count : patients) {
                out.writeByte(count.shown());
                out.writeByte(count.annotated());
                out.writeByte(count.complete());
            }
            out.write(incomplete.toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    static MaskHeader fromBytes(byte[] bytes) {
        try (var in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            String id = in.readUTF();
            long offset = in.readLong();
            int height = in.readInt();
            int width = in.readInt();
            var view = new FieldOfView(in.readInt(), in.readInt(), in.readInt(), in.readInt());
            boolean isCommonSize = in.readBoolean();
            boolean isGreySite = in.readBoolean();
            int classes = in.readInt();
            boolean hasUnknown = in.readBoolean();
            Optional<SlicePosition> slice = in.readBoolean()
                    ? Optional.of(new SlicePosition(in.readLong(), in.readInt(), in.readDouble()))
                    : Optional.empty();
            List<PatientCount> patients = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                patients.add(new PatientCount(in.readByte(), in.readByte(), in.readByte()));
            }
            BitSet incomplete = BitSet.valueOf(in.readNBytes(in.available()));
            return new MaskHeader(
                    id,
                    offset,
                    height,
                    width,
                    view,
                    isCommonSize,
                    isGreySite,
                    classes,
                    hasUnknown,
                    slice,
                    patients,
                    incomplete);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
