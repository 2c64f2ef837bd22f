package org.asyndgan.imaging.output;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.asyndgan.base.AtomicFile;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.patients.Watermark;
import org.asyndgan.imaging.problem.DatasetException;
import org.asyndgan.imaging.scan.DatasetSettings;
import org.asyndgan.imaging.scan.IntensityCurve;
import org.asyndgan.imaging.volume.Slices;

/**
 * Writes synthetic cases under nnU-Net's names: {@code images/CASE_0000.png} per channel and {@code labels/CASE.png}.
 *
 * <p>The label is written last and atomically, so a case that has its label is complete. A slash in a name becomes an
 * underscore. Writing a complete case again fails with ADG-213. Every file gets a {@link Watermark}.
 *
 * @param suffix the suffix of both subfolders: Tr, Ts or the empty string
 */
public record CaseWriter(Path folder, String suffix) {

    public static final String PNG = ".png";
    public static final String NIFTI = ".nii.gz";

    /** The distance between unrelated samples in pixels. nnU-Net slices along the coarsest axis. */
    private static final int SLICE_DISTANCE = 4;

    /** Whether the case is complete. */
    public boolean has(String name, String ending) {
        return Files.exists(label(name, ending));
    }

    /** Writes an 8-bit picture from [C, H, W] in [-1, 1]: RGB in one file, and otherwise one file per channel. */
    public void picture(String name, FloatTensor image, LabelMap labels, boolean isRgb) {
        picture(name, image, IntStream.range(0, labels.size()).map(labels::at).toArray(), isRgb);
    }

    /** Writes a picture with these label values, row by row. */
    void picture(String name, FloatTensor image, int[] labels, boolean isRgb) {
        Path label = newLabel(name, PNG);
        writeChannels(name, image, isRgb);
        PngFile.write(label, PngFile.image(labels, 1, image.dim(1), image.dim(2)), Watermark.SYNTHETIC);
    }

    private void writeChannels(String name, FloatTensor image, boolean isRgb) {
        int bands = isRgb ? 3 : 1;
        for (int c = 0; c < image.dim(0); c += bands) {
            byte[] pixels = EightBit.encode(image.rows(c, c + bands));
            PngFile.write(
                    image(name, c, PNG), PngFile.image(pixels, bands, image.dim(1), image.dim(2)), Watermark.SYNTHETIC);
        }
    }

    /**
     * Writes samples of one size as the slices of one volume, in the run's plane and spacing and in exported units.
     *
     * @param sliceSpacing in mm; 0 for unrelated samples
     */
    public void stack(String name, List<TrainingSample> samples, DatasetSettings run, double sliceSpacing)
            throws IOException {
        Path label = newLabel(name, NIFTI);
        int height = samples.get(0).labels().height();
        int width = samples.get(0).labels().width();
        double distance = sliceSpacing > 0 ? sliceSpacing : SLICE_DISTANCE * run.spacing();
        int area = height * width;
        float[] voxels = new float[samples.size() * area];
        AtomicFile.Writing volume = file ->
                Slices.write(file, run.plane(), run.spacing(), distance, height, width, voxels, Watermark.SYNTHETIC);
        for (int c = 0; c < run.channels().size(); c++) {
            IntensityCurve curve = run.mapping().of(run.channels().get(c));
            for (int z = 0; z < samples.size(); z++) {
                FloatTensor image = samples.get(z).image();
                for (int p = 0; p < area; p++) {
                    voxels[z * area + p] = curve.exported(image.at(c * area + p));
                }
            }
            volume.to(image(name, c, NIFTI));
        }
        for (int z = 0; z < samples.size(); z++) {
            LabelMap labels = samples.get(z).labels();
            for (int p = 0; p < area; p++) {
                voxels[z * area + p] = labels.at(p);
            }
        }
        AtomicFile.writeWithoutSync(label, volume);
    }

    /**
     * Writes a volume on the grid of an existing file.
     *
     * @param channels raw values by channel number, shaped like {@link Slices#channels}
     * @param labels the value to write for each position of {@link Slices#labels}
     */
    public void volume(String name, Slices grid, Map<Integer, float[][]> channels, IntUnaryOperator labels)
            throws IOException {
        Path label = newLabel(name, NIFTI);
        for (Map.Entry<Integer, float[][]> channel : channels.entrySet()) {
            grid.writeChannel(image(name, channel.getKey(), NIFTI), channel.getValue(), Watermark.SYNTHETIC);
        }
        AtomicFile.writeWithoutSync(label, file -> grid.writeLabels(file, labels, Watermark.SYNTHETIC));
    }

    private static String flat(String name) {
        return name.replace('/', '_');
    }

    private Path newLabel(String name, String ending) {
        if (has(name, ending)) {
            throw new DatasetException(
                    ErrorCode.DUPLICATE_CASE, "Two cases would be written as " + flat(name) + ". Rename one of them.");
        }
        return label(name, ending);
    }

    private Path label(String name, String ending) {
        return folder.resolve("labels" + suffix).resolve(flat(name) + ending);
    }

    private Path image(String name, int channel, String ending) {
        return folder.resolve("images" + suffix)
                .resolve(String.format(Locale.ROOT, "%s_%04d%s", flat(name), channel, ending));
    }
}
