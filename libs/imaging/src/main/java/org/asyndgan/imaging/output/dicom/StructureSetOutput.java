package org.asyndgan.imaging.output.dicom;

import java.awt.Color;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.asyndgan.imaging.dicom.DataSetBuilder;
import org.asyndgan.imaging.dicom.Tag;
import org.asyndgan.imaging.output.dicom.PredictedLabel.Origin;
import org.asyndgan.imaging.output.dicom.PredictedLabel.Structure;
import org.asyndgan.imaging.space.VoxelGrid;

/** Encodes a prediction as an RT Structure Set (PS3.3, A.19). A hole is a contour inside another one. */
final class StructureSetOutput {

    private static final String SOP_CLASS = "1.2.840.10008.5.1.4.1.1.481.3";

    /** The retired class by which structure sets refer to a study. */
    private static final String STUDY_CLASS = "1.2.840.10008.3.1.2.3.1";

    /** Contours are stored in units of 0.1 µm. */
    private static final double UNITS_PER_MM = 1e4;

    private final PredictedLabel label;

    StructureSetOutput(PredictedLabel label) {
        this.label = label;
    }

    /** @param pixels [structure][slice] */
    void addTo(DataSetBuilder object, BitSet[][] pixels, Origin origin) {
        List<DataSetBuilder> rois = new ArrayList<>();
        List<DataSetBuilder> shapes = new ArrayList<>();
        List<DataSetBuilder> observations = new ArrayList<>();
        for (int n = 0; n < pixels.length; n++) {
            Structure structure = label.structures().get(n);
            rois.add(new DataSetBuilder()
                    .numbers(Tag.ROI_NUMBER, n + 1)
                    .text(Tag.ROI_FRAME_OF_REFERENCE, label.uid(Tag.FRAME_OF_REFERENCE))
                    .text(Tag.ROI_NAME, structure.name())
                    .text(Tag.ROI_ALGORITHM, "AUTOMATIC"));
            var colour = new Color(structure.rgb());
            var shape = new DataSetBuilder()
                    .numbers(Tag.REFERENCED_ROI, n + 1)
                    .numbers(Tag.ROI_COLOUR, colour.getRed(), colour.getGreen(), colour.getBlue());
            List<DataSetBuilder> contours = contours(pixels[n]);
            shapes.add(contours.isEmpty() ? shape : shape.items(Tag.CONTOURS, contours));
            observations.add(new DataSetBuilder()
                    .numbers(Tag.OBSERVATION_NUMBER, n + 1)
                    .numbers(Tag.REFERENCED_ROI, n + 1)
                    .text(Tag.ROI_TYPE, "")
                    .text(Tag.ROI_INTERPRETER, ""));
        }
        object.text(Tag.SOP_CLASS, SOP_CLASS)
                .text(Tag.MODALITY, "RTSTRUCT")
                .text(Tag.OPERATOR, "")
                .text(Tag.STRUCTURE_SET_LABEL, PredictedLabel.PRODUCT)
                .text(Tag.STRUCTURE_SET_DATE, origin.date())
                .text(Tag.STRUCTURE_SET_TIME, origin.timeOfDay())
                .item(Tag.REFERENCED_FRAMES_OF_REFERENCE, scan())
                .items(Tag.ROIS, rois)
                .items(Tag.ROI_CONTOURS, shapes)
                .items(Tag.ROI_OBSERVATIONS, observations)
                .text(Tag.APPROVAL_STATUS, "UNAPPROVED");
    }

    private DataSetBuilder scan() {
        var series = new DataSetBuilder()
                .text(Tag.SERIES, label.uid(Tag.SERIES))
                .items(Tag.CONTOUR_IMAGES, label.instances());
        var study = new DataSetBuilder()
                .text(Tag.REFERENCED_SOP_CLASS, STUDY_CLASS)
                .text(Tag.REFERENCED_SOP_INSTANCE, label.uid(Tag.STUDY))
                .item(Tag.RT_REFERENCED_SERIES, series);
        return new DataSetBuilder()
                .text(Tag.FRAME_OF_REFERENCE, label.uid(Tag.FRAME_OF_REFERENCE))
                .item(Tag.RT_REFERENCED_STUDIES, study);
    }

    private List<DataSetBuilder> contours(BitSet[] slices) {
        VoxelGrid grid = label.grid();
        List<DataSetBuilder> contours = new ArrayList<>();
        for (int k = 0; k < slices.length; k++) {
            for (double[] outline : Outlines.of(slices[k], grid.size(0), grid.size(1))) {
                int count = outline.length / 2;
                double[] points = new double[3 * count];
                for (int n = 0; n < count; n++) {
                    System.arraycopy(grid.position(outline[2 * n], outline[2 * n + 1], k), 0, points, 3 * n, 3);
                }
                Arrays.setAll(points, at -> Math.rint(points[at] * UNITS_PER_MM) / UNITS_PER_MM);
                contours.add(new DataSetBuilder()
                        .item(Tag.CONTOUR_IMAGES, label.images().get(k).reference())
                        .text(Tag.CONTOUR_TYPE, "CLOSED_PLANAR")
                        .numbers(Tag.CONTOUR_POINTS, count)
                        .numbers(Tag.CONTOUR_DATA, points));
            }
        }
        return contours;
    }
}
