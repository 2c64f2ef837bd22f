package org.asyndgan.imaging.volume;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.QuoteMode;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.dataset.DatasetJson;
import org.asyndgan.imaging.dataset.NnUnet;
import org.asyndgan.imaging.dataset.PngFile;

/**
 * Converts volumes to a site folder: 16-bit PNG slices, PNG labels and a manifest with patient ids.
 *
 * <p>A {@link PercentileWindow} per slice or volume normalises intensities. Constant slices are skipped. {@code
 * intake.txt} records the processing. The folder is created atomically. Use each instance only once.
 */
public final class VolumeImport {

    private static final int CEILING = 65535;
    private static final double HEAD_ABOVE = 0.05;
    private static final int OUTLINE = 255;
    private static final CSVFormat QUOTED =
            CSVFormat.RFC4180.builder().setQuoteMode(QuoteMode.ALL).build();

    private final ImportSettings settings;
    private final StagedFolder target;
    private final ImportNotes notes = new ImportNotes();
    private final List<String> rows = new ArrayList<>();
    private final Set<String> patients = new TreeSet<>();
    private final Set<String> writtenPatients = new TreeSet<>();
    private int slices;
    private int scans;
    private int flat;
    private boolean withSplit;

    /** Creates an import that writes the site folder under {@code out}. */
    public VolumeImport(ImportSettings settings, Path out) {
        this.settings = settings;
        this.target = new StagedFolder(out, settings.site(), settings.overwrite());
    }

    /**
     * Reads a folder of NIfTI volumes or DICOM series, or an HDF5 file.
     *
     * @throws CodedException ADG-630 to 637 if the source is invalid, the site exists, memory runs out or writing
     *     fails; no output remains
     */
    public ImportReport take(Path from) {
        target.open();
        try {
            read(from);
            finish(from);
            notes.warnings().addAll(target.keep());
            return report();
        } catch (OutOfMemoryError e) {
            throw new CodedException(
                    ErrorCode.VOLUME_TOO_LARGE,
                    "A volume of " + from + " does not fit into the "
                            + (Runtime.getRuntime().maxMemory() >> 20)
                            + " MiB of Java heap. Raise the limit with JDK_JAVA_OPTIONS=-Xmx4g and import again.",
                    e);
        } catch (UncheckedIOException e) {
            throw target.unwritable(e.getCause());
        } catch (IOException e) {
            throw target.unwritable(e);
        } finally {
            target.close();
        }
    }

    private void read(Path from) {
        if (Files.isDirectory(from.resolve("images")) || NnUnet.isOne(from)) {
            new VolumeSource(from, settings, notes).read(this::write);
        } else if (Files.isRegularFile(from)
                && NiftiFile.baseName(from.toString()).isPresent()) {
            throw new CodedException(
                    ErrorCode.NOTHING_TO_IMPORT,
                    from
                            + " is a single NIfTI volume. Specify the folder that contains images/PATIENT.nii.gz and"
                            + " labels/PATIENT.nii.gz.");
        } else if (Files.isRegularFile(from)) {
            new Hdf5Source(from, settings.modality(), notes).read(this::write);
        } else {
            throw new CodedException(
                    ErrorCode.NOTHING_TO_IMPORT,
                    from + (Files.exists(from) ? " is" : " does not exist; it should be")
                            + (Files.exists(from) ? " neither an HDF5 file nor" : " an HDF5 file or")
                            + " a folder with images/PATIENT.nii.gz or DICOM files in images/PATIENT, and with labels"
                            + " of the same names in labels.");
        }
    }

    private void write(Scan scan) {
        withSplit |= !scan.split().isEmpty();
        PercentileWindow whole = settings.perVolume()
                ? PercentileWindow.of(scan.height(), scan.width(), scan.images())
                : new PercentileWindow(Float.NaN, Float.NaN, Float.NaN, Float.NaN);
        int flatBefore = flat;
        patients.add(scan.patient());
        for (int z = 0; z < scan.slices(); z++) {
            scans++;
            if (labelled(scan.labels()[z]) >= settings.minLabelled()) {
                write(
                        scan,
                        z,
                        settings.perVolume()
                                ? whole
                                : PercentileWindow.of(scan.height(), scan.width(), scan.images()[z]));
            }
        }
        if (settings.perVolume() && scan.slices() > 1) {
            notes.facts().add(scan.patient() + ": window " + whole);
        }
        if (flat > flatBefore) {
            notes.warnings()
                    .add("labelled slices of patient " + scan.patient() + " that are constant and were skipped: "
                            + (flat - flatBefore));
        }
    }

    private void write(Scan scan, int z, PercentileWindow window) {
        int[] levels = new int[scan.images()[z].length];
        int darkest = CEILING;
        int brightest = 0;
        for (int i = 0; i < levels.length; i++) {
            float value = scan.images()[z][i];
            levels[i] = window.level(value);
            if (Float.isFinite(value)) {
                darkest = Math.min(darkest, levels[i]);
                brightest = Math.max(brightest, levels[i]);
            }
        }
        if (!window.hasContrast() || darkest >= brightest) {
            flat++;
            return;
        }
        String name = String.format(Locale.ROOT, "%05d.png", slices++);
        int[] labels = scan.labels()[z].clone();
        if (settings.outline()) {
            mark(labels, scan.images()[z], window, scan.height(), scan.width());
        }
        // Always write 16 bits, because a dark slice stored in 8 bits would be read back as a bright one.
        PngFile.write(target.resolve("images/" + name), levels, scan.channels(), scan.height(), scan.width(), true);
        PngFile.write(target.resolve("labels/" + name), labels, 1, scan.height(), scan.width());
        writtenPatients.add(scan.patient());
        rows.add(name + "," + QUOTED.format(scan.patient()) + "," + z + "," + scan.split());
    }

    private static int labelled(int[] labels) {
        return (int) Arrays.stream(labels).filter(value -> value > 0).count();
    }

    /** Labels the head's outline on background pixels. */
    private void mark(int[] labels, float[] image, PercentileWindow window, int height, int width) {
        int largest = Arrays.stream(labels).max().orElse(0);
        if (largest >= OUTLINE) {
            throw new CodedException(
                    ErrorCode.NOTHING_TO_IMPORT,
                    "A label has the value " + largest + ", but the outline is marked with " + OUTLINE
                            + ". Omit --outline, or renumber the labels below it.");
        }
        boolean[] outside = outside(image, window, height, width);
        for (int p = 0; p < labels.length; p++) {
            if (labels[p] == 0 && !outside[p] && touches(outside, p, height, width)) {
                labels[p] = OUTLINE;
            }
        }
    }

    /** Flood-fills dark pixels from the border to find the area outside the head. */
    private static boolean[] outside(float[] image, PercentileWindow window, int height, int width) {
        float threshold = window.above(HEAD_ABOVE);
        boolean[] outside = new boolean[height * width];
        int[] waiting = new int[outside.length];
        int count = 0;
        for (int p = 0; p < outside.length; p++) {
            int y = p / width;
            int x = p % width;
            if ((y == 0 || x == 0 || y == height - 1 || x == width - 1) && !(image[p] > threshold)) {
                outside[p] = true;
                waiting[count++] = p;
            }
        }
        while (count > 0) {
            int p = waiting[--count];
            for (int next : neighbours(p, height, width)) {
                if (next >= 0 && !outside[next] && !(image[next] > threshold)) {
                    outside[next] = true;
                    waiting[count++] = next;
                }
            }
        }
        return outside;
    }

    private static boolean touches(boolean[] outside, int p, int height, int width) {
        for (int next : neighbours(p, height, width)) {
            if (next >= 0 && outside[next]) {
                return true;
            }
        }
        return false;
    }

    /** Returns the positions of the four neighbours of a pixel, with -1 for those outside the image. */
    private static int[] neighbours(int p, int height, int width) {
        int y = p / width;
        int x = p % width;
        return new int[] {
            y > 0 ? p - width : -1, y < height - 1 ? p + width : -1, x > 0 ? p - 1 : -1, x < width - 1 ? p + 1 : -1
        };
    }

    private void finish(Path from) throws IOException {
        if (rows.isEmpty()) {
            throw new CodedException(
                    ErrorCode.NOTHING_TO_IMPORT,
                    "None of the " + scans + " slices of " + from + " can be imported: "
                            + (flat > 0
                                    ? flat + " labelled slices are constant, and the others have fewer than "
                                            + settings.minLabelled() + " labelled pixels. Check the images."
                                    : "all have fewer than " + settings.minLabelled()
                                            + " labelled pixels. Lower --min-labelled, or check the labels."));
        }
        patients.removeAll(writtenPatients);
        if (!patients.isEmpty()) {
            notes.warnings()
                    .add("patients without a slice of " + settings.minLabelled()
                            + " labelled pixels (--min-labelled), which were skipped: " + patients.size()
                            + " ("
                            + UnusedFiles.some(patients) + ")");
        }
        StringBuilder manifest = new StringBuilder("file,patient,slice" + (withSplit ? ",split" : "") + "\n");
        for (String row : rows) {
            manifest.append(withSplit ? row : row.substring(0, row.lastIndexOf(',')))
                    .append('\n');
        }
        Files.writeString(target.resolve("intake.txt"), provenance(from));
        Files.writeString(target.resolve("manifest.csv"), manifest);
        Optional<DatasetJson> named = DatasetJson.foundIn(from);
        if (named.isPresent()) {
            Map<String, Integer> labels = new LinkedHashMap<>(named.get().labels());
            if (settings.outline()) {
                labels.put("outline", OUTLINE);
            }
            new DatasetJson(named.get().channelNames(), labels, slices, ".png").writeTo(target.resolve(""));
        }
    }

    private String provenance(Path from) {
        List<String> lines = new ArrayList<>();
        lines.add("from " + from.getFileName());
        lines.add("slices " + slices + " of " + scans);
        lines.add(settings.toString());
        lines.add("intensities windowed to percentiles 0.5 and 99.5 of each "
                + (settings.perVolume() ? "volume" : "slice")
                + ", without NaN, infinities, padding and background; 16 bits");
        if (settings.outline()) {
            lines.add("outline of the head marked with " + OUTLINE);
        }
        lines.add("labels aligned to images by position, within " + Geometry.TOLERANCE
                + " of the smallest voxel spacing");
        lines.addAll(notes.facts());
        notes.warnings().forEach(warning -> lines.add("warning: " + warning));
        if (!notes.unused().isEmpty()) {
            lines.add("skipped: " + notes.unused());
        }
        return String.join("\n", lines) + "\n";
    }

    private ImportReport report() {
        return new ImportReport(
                slices,
                scans,
                target.folder(),
                notes.unused().isEmpty() ? "" : notes.unused().toString(),
                notes.warnings());
    }
}
