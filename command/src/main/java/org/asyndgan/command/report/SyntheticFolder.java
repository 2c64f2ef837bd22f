package org.asyndgan.command.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.FolderTree;
import org.asyndgan.command.plan.RunDisk;
import org.asyndgan.command.plan.RunMemory;
import org.asyndgan.core.protocol.SyntheticSample;
import org.asyndgan.core.segmentation.UNetScore;
import org.asyndgan.imaging.dataset.DatasetJson;
import org.asyndgan.imaging.dataset.PngFile;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.image.LabelMap;

/**
 * A run's synthetic images and their masks as a data set in the layout of nnU-Net v2, with its data card.
 *
 * <p>{@code imagesTr/CASE_0000.png} contains an 8-bit grey or RGB image, and {@code labelsTr/CASE.png} contains the
 * class of each pixel. The folder is written atomically and never changed.
 */
public record SyntheticFolder(Path path) {

    private static final String PNG = ".png";
    private static final String ORIGIN_FILE = "origin.txt";
    private static final int MAX_BLOCK = 4096;

    public static SyntheticFolder of(Path run) {
        return new SyntheticFolder(run.resolve("synthetic"));
    }

    public boolean exists() {
        return Files.exists(path.resolve(DatasetJson.FILE_NAME));
    }

    /**
     * Checks that the existing data set was written from these samples. The run name is not enough, since names can be
     * reused.
     *
     * @throws CodedException ADG-460 if it was not
     */
    public void requireWrittenFrom(List<SyntheticSample> samples, String run) {
        IOException cause = null;
        try {
            if (Files.readString(path.resolve(ORIGIN_FILE)).equals(identity(samples, run))) {
                return;
            }
        } catch (IOException e) {
            cause = e;
        }
        throw new CodedException(
                ErrorCode.OTHER_DATASET,
                path + " contains a data set that is not from run " + run
                        + ", and was not changed. Choose a new folder with --out.",
                cause);
    }

    private static String identity(List<SyntheticSample> samples, String run) {
        CRC32C checksum = new CRC32C();
        samples.forEach(sample -> checksum.update(EightBit.encode(sample.image())));
        return "run " + run + ", " + samples.size() + " images, CRC-32C " + Long.toHexString(checksum.getValue())
                + "\n";
    }

    /** The shell command that trains nnU-Net on this data set. */
    public String nnUNet(String run) {
        return "cp -r '" + path + "' \"$nnUNet_raw/Dataset500_" + run
                + "\" && nnUNetv2_plan_and_preprocess -d 500 --verify_dataset_integrity && nnUNetv2_train 500 2d all";
    }

    /**
     * Writes the data set, unless it already exists.
     *
     * @param samples the samples to write; must not be empty
     * @param run the name of the run
     * @param scores the scores for the data card; may be empty
     * @param classes names of the foreground classes; empty if they are unnamed
     * @throws CodedException ADG-712 if the disk is too full or the data set cannot be written
     */
    public void write(List<SyntheticSample> samples, String run, List<UNetScore> scores, List<String> classes) {
        if (exists()) {
            return;
        }
        requireRoom(bytes(samples), RunDisk.free(path));
        try {
            FolderTree.write(path, temporary -> {
                for (int i = 0; i < samples.size(); i++) {
                    write(temporary, String.format("synthetic_%05d", i + 1), samples.get(i));
                }
                dataset(samples, classes).writeTo(temporary);
                Files.writeString(temporary.resolve(ORIGIN_FILE), identity(samples, run));
                Files.writeString(temporary.resolve("README.md"), new DataCard(run, samples, scores).text());
            });
        } catch (IOException | UncheckedIOException e) {
            throw new CodedException(
                    ErrorCode.DATASET_NOT_WRITTEN,
                    "The synthetic data set cannot be written to " + path + ": " + FileErrors.reason(e) + ".",
                    e);
        }
    }

    void requireRoom(long bytes, long free) {
        if (bytes > free) {
            throw new CodedException(
                    ErrorCode.DATASET_NOT_WRITTEN,
                    "The synthetic data set takes up to " + RunMemory.size(bytes) + ", and the disk of " + path
                            + " has " + RunMemory.size(free) + " available. Free up space and try again.");
        }
    }

    /** Returns an upper bound on the size: the uncompressed pixels, plus one disk block per file. */
    private static long bytes(List<SyntheticSample> samples) {
        SyntheticSample first = samples.get(0);
        return samples.size() * (first.image().size() + first.labels().size() + 2L * MAX_BLOCK);
    }

    private static void write(Path folder, String name, SyntheticSample sample) {
        LabelMap labels = sample.labels();
        byte[] pixels = EightBit.encode(sample.image());
        int[] values = new int[pixels.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = Byte.toUnsignedInt(pixels[i]);
        }
        int[] classes = new int[labels.size()];
        for (int p = 0; p < classes.length; p++) {
            classes[p] = labels.at(p);
        }
        PngFile.write(
                folder.resolve("imagesTr").resolve(name + "_0000" + PNG),
                values,
                sample.image().dim(0),
                labels.height(),
                labels.width(),
                false);
        PngFile.write(
                folder.resolve("labelsTr").resolve(name + PNG), classes, 1, labels.height(), labels.width(), false);
    }

    private static DatasetJson dataset(List<SyntheticSample> samples, List<String> classes) {
        boolean isGrey = samples.get(0).image().dim(0) == 1;
        Map<String, Integer> labels = new LinkedHashMap<>(Map.of("background", 0));
        for (int k = 1; k < samples.get(0).labels().classes(); k++) {
            labels.put(classes.isEmpty() ? "class " + k : classes.get(k - 1), k);
        }
        return new DatasetJson(
                isGrey ? Map.of(0, "grey") : Map.of(0, "R", 1, "G", 2, "B"), labels, samples.size(), PNG);
    }
}
