package org.asyndgan.imaging.hdf5;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.QuoteMode;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.dataset.PngFile;
import org.asyndgan.imaging.dataset.SiteName;
import org.asyndgan.imaging.volume.ImportReport;
import org.asyndgan.imaging.volume.PercentileWindow;
import org.asyndgan.imaging.volume.StagedFolder;
import org.asyndgan.imaging.volume.UnusedFiles;
import org.asyndgan.imaging.volume.VolumeFiles;

/**
 * Converts an HDF5 file to a site folder: 16-bit PNG slices, PNG labels and a manifest with patient ids.
 *
 * <p>One {@link PercentileWindow} per patient normalises intensities. The folder is created atomically. Use each
 * instance only once.
 */
public final class Hdf5Import {

    private static final CSVFormat QUOTED =
            CSVFormat.RFC4180.builder().setQuoteMode(QuoteMode.ALL).build();

    private final String modality;
    private final StagedFolder target;
    private final List<String> rows = new ArrayList<>();
    private boolean withSplit;

    /**
     * Creates an import that writes the folder {@code out/site}.
     *
     * @param modality the data set of a brain file that holds the images
     * @param overwrite whether to replace the output of an earlier import
     * @throws IllegalArgumentException if the site name is invalid
     */
    public Hdf5Import(String site, String modality, Path out, boolean overwrite) {
        if (!SiteName.isAllowed(site)) {
            throw new IllegalArgumentException(SiteName.refusal(site));
        }
        this.modality = modality;
        this.target = new StagedFolder(out, site, overwrite);
    }

    /**
     * Imports all slices of a file.
     *
     * @throws CodedException ADG-631 to 637 if the file is invalid, the site exists, memory runs out or writing fails;
     *     no output remains
     */
    public ImportReport take(Path file) {
        target.open();
        try {
            UnusedFiles unused = new UnusedFiles();
            new Hdf5Source(file, modality, unused).read(this::write);
            if (rows.isEmpty()) {
                throw new CodedException(ErrorCode.NOTHING_TO_IMPORT, "File " + file + " has no slices to import.");
            }
            Files.writeString(
                    target.resolve("manifest.csv"),
                    "file,patient,slice" + (withSplit ? ",split\n" : "\n") + String.join("\n", rows) + "\n");
            Files.writeString(
                    target.resolve(StagedFolder.OURS),
                    "from " + file.getFileName() + "\nslices " + rows.size()
                            + "\nintensities windowed to percentiles 0.5 and 99.5 of each patient; 16 bits\n");
            return new ImportReport(rows.size(), rows.size(), target.folder(), unused.toString(), target.keep());
        } catch (OutOfMemoryError e) {
            throw VolumeFiles.tooLarge(file, e);
        } catch (UncheckedIOException e) {
            throw target.unwritable(e.getCause());
        } catch (IOException e) {
            throw target.unwritable(e);
        } finally {
            target.close();
        }
    }

    private void write(Hdf5Case scan) {
        withSplit = !scan.split().isEmpty();
        PercentileWindow window = PercentileWindow.of(scan.height(), scan.width(), scan.images());
        for (int z = 0; z < scan.images().length; z++) {
            float[] image = scan.images()[z];
            float[] label = scan.labels()[z];
            int[] levels = IntStream.range(0, image.length)
                    .map(p -> window.level(image[p]))
                    .toArray();
            int[] classes =
                    IntStream.range(0, label.length).map(p -> (int) label[p]).toArray();
            String name = String.format(Locale.ROOT, "%05d.png", rows.size());
            // Always write 16 bits, because a dark slice stored in 8 bits would be read back as a bright one.
            PngFile.write(target.resolve("images/" + name), levels, scan.channels(), scan.height(), scan.width(), true);
            PngFile.write(target.resolve("labels/" + name), classes, 1, scan.height(), scan.width());
            rows.add(name + "," + QUOTED.format(scan.patient()) + "," + z + (withSplit ? "," + scan.split() : ""));
        }
    }
}
