package org.asyndgan.imaging.volume;

import java.util.Optional;
import org.asyndgan.imaging.dicom.DataSet;
import org.asyndgan.imaging.dicom.DicomFile;
import org.asyndgan.imaging.dicom.FunctionalGroups;
import org.asyndgan.imaging.dicom.Tag;
import org.asyndgan.imaging.volume.VolumeFormat.Use;

/**
 * Converts the stored values of a grey frame to its modality's unit: by a table, or as value · slope + intercept (PS3.3, C.11.1).
 *
 * @param minPadding with {@code maxPadding}, the stored values that become NaN; the range is empty if there are none
 */
record Rescaling(
        double slope, double intercept, Optional<LookupTable> table, boolean isSigned, int minPadding, int maxPadding) {

    /** Padding is ignored for labels, which may have inherited it from their image. */
    static Rescaling of(DicomFile file, FunctionalGroups groups, int frame, Use use) {
        DataSet holder = groups.holder(frame, Tag.VALUE_TRANSFORMATION, Tag.SLOPE);
        boolean isPet = DicomContent.modality(file).equals("PT");
        Optional<DataSet> uptake = isPet ? Suv.mapping(groups, frame) : Optional.empty();
        double slope = uptake.map(mapping -> binary(mapping, Tag.REAL_VALUE_SLOPE))
                .orElseGet(() -> holder.decimal(Tag.SLOPE).orElse(1.0));
        double intercept = uptake.map(mapping -> binary(mapping, Tag.REAL_VALUE_INTERCEPT))
                .orElseGet(() -> holder.decimal(Tag.INTERCEPT).orElse(0.0));
        // PET scanners scale each slice by its maximum, which may be 0.
        if ((slope == 0 && !isPet) || !Double.isFinite(slope) || !Double.isFinite(intercept)) {
            throw file.refused("it has an invalid rescale slope or intercept: " + slope + " and " + intercept);
        }
        boolean isSigned = file.number(Tag.IS_SIGNED, 0) == 1;
        Optional<LookupTable> table = file.item(Tag.LOOKUP_TABLE)
                .map(item -> LookupTable.listed(item, Tag.TABLE_DESCRIPTOR, Tag.TABLE_DATA, isSigned));
        int padding = use == Use.LABEL ? -1 : file.number(Tag.PADDING, -1);
        if (padding < 0) {
            return new Rescaling(slope, intercept, table, isSigned, 0, -1);
        }
        int limit = file.number(Tag.PADDING_LIMIT, padding);
        int one = isSigned ? (short) padding : padding;
        int other = isSigned ? (short) limit : limit;
        return new Rescaling(slope, intercept, table, isSigned, Math.min(one, other), Math.max(one, other));
    }

    private static double binary(DataSet holder, Tag tag) {
        return holder.bytes(tag).remaining() == Double.BYTES ? holder.bytes(tag).getDouble() : Double.NaN;
    }

    /** The largest quantisation error that the slope causes. */
    double rounding() {
        return slope % 1 == 0 ? 0 : Math.abs(slope) / 2;
    }

    float apply(int stored) {
        if (stored >= minPadding && stored <= maxPadding) {
            return Float.NaN;
        }
        if (table.isPresent()) {
            return table.get().at(stored);
        }
        return (float) ((isSigned ? stored : Integer.toUnsignedLong(stored)) * slope + intercept);
    }
}
