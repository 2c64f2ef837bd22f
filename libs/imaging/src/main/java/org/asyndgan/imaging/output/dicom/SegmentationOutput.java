package org.asyndgan.imaging.output.dicom;

import java.awt.Color;
import java.awt.color.ColorSpace;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.asyndgan.imaging.dicom.DataSetBuilder;
import org.asyndgan.imaging.dicom.Tag;
import org.asyndgan.imaging.output.dicom.PredictedLabel.Origin;
import org.asyndgan.imaging.output.dicom.PredictedLabel.Structure;
import org.asyndgan.imaging.space.VoxelGrid;

/** Encodes a prediction as a binary Segmentation (PS3.3, A.51), with one frame per class and slice that is not empty. */
final class SegmentationOutput {

    private static final String SOP_CLASS = "1.2.840.10008.5.1.4.1.1.66.4";

    /** The white point D50 in CIE XYZ. */
    private static final double[] WHITE = {0.9642, 1, 0.8249};

    /** Slices count as evenly spaced if none is farther from its place, in mm. */
    private static final double EVEN_MM = 0.01;

    private final PredictedLabel label;
    private final VoxelGrid grid;

    SegmentationOutput(PredictedLabel label) {
        this.label = label;
        this.grid = label.grid();
    }

    /** @param pixels [structure][slice] */
    void addTo(DataSetBuilder object, BitSet[][] pixels, Origin origin) {
        int area = grid.size(0) * grid.size(1);
        List<DataSetBuilder> frames = new ArrayList<>();
        var bits = new BitSet();
        for (int n = 0; n < pixels.length; n++) {
            for (int k = 0; k < pixels[n].length; k++) {
                int start = Math.multiplyExact(frames.size(), area);
                if (!pixels[n][k].isEmpty()) {
                    pixels[n][k].stream().forEach(p -> bits.set(start + p));
                    frames.add(frame(n + 1, k));
                }
            }
        }
        // The standard allows no object without a frame.
        if (frames.isEmpty()) {
            frames.add(frame(1, 0));
        }
        describe(object, origin);
        object.items(Tag.FRAME_GROUPS, frames)
                .numbers(Tag.FRAMES, frames.size())
                .bytes(Tag.PIXELS, Arrays.copyOf(bits.toByteArray(), Math.ceilDiv(frames.size() * area, Byte.SIZE)));
    }

    private void describe(DataSetBuilder object, Origin origin) {
        String organization = DataSetBuilder.newUid();
        object.text(Tag.SOP_CLASS, SOP_CLASS)
                .text(Tag.MODALITY, "SEG")
                .text(Tag.IMAGE_TYPE, "DERIVED\\PRIMARY")
                .text(Tag.CONTENT_DATE, origin.date())
                .text(Tag.CONTENT_TIME, origin.timeOfDay())
                .text(Tag.CONTENT_LABEL, "UNAPPROVED")
                .text(Tag.CONTENT_DESCRIPTION, "Automatic segmentation")
                .text(Tag.CONTENT_CREATOR, "")
                .text(Tag.SEGMENTATION_TYPE, "BINARY")
                .text(Tag.SEGMENTS_OVERLAP, "NO")
                .text(Tag.PHOTOMETRIC, "MONOCHROME2")
                .text(Tag.LOSSY_COMPRESSION, label.isLossy() ? "01" : "00")
                .unsigned(Tag.SAMPLES_PER_PIXEL, 1)
                .unsigned(Tag.ROWS, grid.size(1))
                .unsigned(Tag.COLUMNS, grid.size(0))
                .unsigned(Tag.BITS_ALLOCATED, 1)
                .unsigned(Tag.BITS_STORED, 1)
                .unsigned(Tag.HIGH_BIT, 0)
                .unsigned(Tag.IS_SIGNED, 0)
                .item(
                        Tag.REFERENCED_SERIES,
                        new DataSetBuilder()
                                .text(Tag.SERIES, label.uid(Tag.SERIES))
                                .items(Tag.REFERENCED_INSTANCES, label.instances()))
                .item(Tag.DIMENSION_ORGANIZATIONS, new DataSetBuilder().text(Tag.DIMENSION_ORGANIZATION, organization))
                .items(
                        Tag.DIMENSIONS,
                        List.of(
                                dimension(organization, Tag.SEGMENT_IDENTIFICATION, Tag.REFERENCED_SEGMENT),
                                dimension(organization, Tag.PLANE_POSITION, Tag.POSITION)))
                .items(
                        Tag.SEGMENTS,
                        IntStream.range(0, label.structures().size())
                                .mapToObj(n -> segment(n + 1, label.structures().get(n)))
                                .toList())
                .item(Tag.FUNCTIONAL_GROUPS, plane());
    }

    private static DataSetBuilder dimension(String organization, Tag group, Tag element) {
        return new DataSetBuilder()
                .text(Tag.DIMENSION_ORGANIZATION, organization)
                .pointer(Tag.GROUP_POINTER, group)
                .pointer(Tag.DIMENSION_POINTER, element);
    }

    /** A class has only a name, so its code is the most general one. */
    private static DataSetBuilder segment(int number, Structure structure) {
        return new DataSetBuilder()
                .unsigned(Tag.SEGMENT_NUMBER, number)
                .text(Tag.SEGMENT_LABEL, structure.name())
                .text(Tag.SEGMENT_ALGORITHM_TYPE, "AUTOMATIC")
                .text(Tag.SEGMENT_ALGORITHM, PredictedLabel.PRODUCT)
                .unsigned(Tag.SEGMENT_COLOUR, lab(structure.rgb()))
                .item(Tag.SEGMENT_CATEGORY, code("SCT", "85756007", "Tissue"))
                .item(Tag.SEGMENT_TYPE, code("SCT", "85756007", "Tissue"));
    }

    /** CIELAB in 16 bits: L from 0 to 100, and a and b from -128 to 127 (PS3.3, C.10.7.1.1). */
    private static int[] lab(int rgb) {
        float[] xyz = new Color(rgb).getColorComponents(ColorSpace.getInstance(ColorSpace.CS_CIEXYZ), null);
        double[] f = IntStream.range(0, 3)
                .mapToDouble(n -> xyz[n] / WHITE[n])
                .map(t -> t > 216.0 / 24_389 ? Math.cbrt(t) : t * 841 / 108 + 4.0 / 29)
                .toArray();
        return DoubleStream.of(
                        (116 * f[1] - 16) / 100, (500 * (f[0] - f[1]) + 128) / 255, (200 * (f[1] - f[2]) + 128) / 255)
                .mapToInt(part -> Math.clamp(Math.round(part * 0xffff), 0, 0xffff))
                .toArray();
    }

    private DataSetBuilder plane() {
        double[] corner = grid.position(0, 0, 0);
        double[][] next = {grid.position(1, 0, 0), grid.position(0, 1, 0)};
        double[] cosines = new double[6];
        Arrays.setAll(cosines, n -> (next[n / 3][n % 3] - corner[n % 3]) / grid.spacing(n / 3));
        var measures = new DataSetBuilder()
                .numbers(Tag.PIXEL_SPACING, grid.spacing(1), grid.spacing(0))
                .numbers(Tag.THICKNESS, grid.height(1) - grid.height(0));
        if (IntStream.range(1, grid.size(2))
                .allMatch(k -> Math.abs(grid.height(k) - grid.height(k - 1) - grid.spacing(2)) < EVEN_MM)) {
            measures.numbers(Tag.SLICE_SPACING, grid.spacing(2));
        }
        return new DataSetBuilder()
                .item(Tag.PIXEL_MEASURES, measures)
                .item(Tag.PLANE_ORIENTATION, new DataSetBuilder().numbers(Tag.ORIENTATION, cosines));
    }

    private DataSetBuilder frame(int segment, int k) {
        DataSetBuilder source = label.images()
                .get(k)
                .reference()
                .text(Tag.LOCATIONS_PRESERVED, "YES")
                .item(Tag.PURPOSE_OF_REFERENCE, code("DCM", "121322", "Source image for image processing operation"));
        return new DataSetBuilder()
                .item(
                        Tag.DERIVATION_IMAGES,
                        new DataSetBuilder()
                                .item(Tag.SOURCE_IMAGES, source)
                                .item(Tag.DERIVATION_CODE, code("DCM", "113076", "Segmentation")))
                .item(Tag.FRAME_CONTENT, new DataSetBuilder().unsigned(Tag.DIMENSION_VALUES, segment, k + 1))
                .item(Tag.PLANE_POSITION, new DataSetBuilder().numbers(Tag.POSITION, grid.position(0, 0, k)))
                .item(Tag.SEGMENT_IDENTIFICATION, new DataSetBuilder().unsigned(Tag.REFERENCED_SEGMENT, segment));
    }

    private static DataSetBuilder code(String scheme, String value, String meaning) {
        return new DataSetBuilder()
                .text(Tag.CODING_SCHEME, scheme)
                .text(Tag.CODE_VALUE, value)
                .text(Tag.CODE_MEANING, meaning);
    }
}
