package org.asyndgan.imaging.hdf5;

import java.io.IOException;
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
import org.asyndgan.imaging.dataset.StagedFolder;
import org.asyndgan.imaging.volume.Listing;
import org.asyndgan.imaging.volume.PercentileWindow;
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

        this.modality = modality;
        this.target = new StagedFolder(out, site, overwrite);
    }

    /**
     * Imports all slices of a file.
     *
     * @throws CodedException ADG-631 to 637 if the file is invalid, the site exists, memory runs out or writing fails;
     *     no output remains
     */
    public List<String> take(Path file) {
        Hdf5Source source = new Hdf5Source(file, modality);
        List<String> warnings = target.write(folder -> write(source, file, folder));
        List<String> lines = new ArrayList<>(List.of(rows.size() + " slices written to " + target.folder()));
        if (!source.unused().isEmpty()) {
            lines.add("Skipped, because they are unused groups or labels without an image: "
                    + source.unused().size() + " (" + Listing.some(source.unused()) + ")");
        }
        warnings.forEach(warning -> lines.add("Warning: " + warning + "."));
        return lines;
    }

    private void write(Hdf5Source source, Path file, Path folder) throws IOException {
        try {
            source.read(scan -> write(scan, folder));
        } catch (OutOfMemoryError e) {
            throw VolumeFiles.tooLarge(file, e);
        }
        if (rows.isEmpty()) {
            throw new CodedException(ErrorCode.NOTHING_TO_IMPORT, "File " + file + " has no slices to import.");
        }
        Files.writeString(
                folder.resolve("manifest.csv"),
                "file,patient,slice" + (withSplit ? ",split\n" : "\n") + String.join("\n", rows) + "\n");
        Files.writeString(
                folder.resolve(StagedFolder.OURS),
                "from " + file.getFileName() + "\nslices " + rows.size()
                        + "\nintensities windowed to percentiles 0.5 and 99.5 of each patient; 16 bits\n");
    }

    private void write(Hdf5Case scan, Path folder) {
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
            PngFile.write(folder.resolve("images/" + name), levels, scan.channels(), scan.height(), scan.width(), true);
            PngFile.write(folder.resolve("labels/" + name), classes, 1, scan.height(), scan.width());
            rows.add(name + "," + QUOTED.format(scan.patient()) + "," + z + (withSplit ? "," + scan.split() : ""));
        }
    }
}
