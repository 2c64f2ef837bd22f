package org.asyndgan.command.plan;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.QuoteMode;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.FolderTree;
import org.asyndgan.base.Sha256;
import org.asyndgan.imaging.dataset.CaseFiles;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.DatasetJson;
import org.asyndgan.imaging.dataset.SiteFolder;

/**
 * A run's fixed data set: links to the user's files, and the slices extracted from volumes.
 *
 * <p>A manifest records the split and {@code SHA256SUMS} records the checksums. Files added later are ignored, and a
 * changed or missing file is an error.
 */
final class RunData {

    private static final String SUMS = "SHA256SUMS";
    private static final String BETWEEN = "  ";
    private static final CSVFormat QUOTED =
            CSVFormat.RFC4180.builder().setQuoteMode(QuoteMode.ALL).build();

    private RunData() {}

    /**
     * Writes the folder atomically.
     *
     * @throws CodedException ADG-703 if it cannot be written
     */
    static void keep(DatasetFolder data, RunFolder run) {
        Path folder = run.data();
        Path fresh = folder.resolveSibling(folder.getFileName() + ".new");
        List<String> manifest = new ArrayList<>(List.of("file,site,split,patient"));
        List<String> sums = new ArrayList<>();
        try {
            FolderTree.remove(fresh);
            for (SiteFolder site : data.sites()) {
                Files.createDirectories(fresh.resolve(site.name()).resolve("images"));
                Files.createDirectories(fresh.resolve(site.name()).resolve("labels"));
                for (CaseFiles pair : site.cases()) {
                    // A manifest may name an image in a subfolder of images/; labels are matched by file name only.
                    String name = Path.of(pair.name()).getFileName().toString();
                    String image = name + ending(pair.image());
                    sums.add(keep(pair.image(), fresh, site.name() + "/images/" + image, run));
                    sums.add(keep(pair.label(), fresh, site.name() + "/labels/" + name + ending(pair.label()), run));
                    manifest.add(QUOTED.format(image) + "," + site.name() + "," + pair.split() + ","
                            + QUOTED.format(pair.patient().orElse("")));
                }
                if (!site.classes().isEmpty()) {
                    new DatasetJson(
                                    Map.of(0, "image"),
                                    site.classes(),
                                    site.cases().size(),
                                    ".png")
                            .writeTo(fresh.resolve(site.name()));
                }
            }
            Files.write(fresh.resolve("manifest.csv"), manifest);
            Files.write(fresh.resolve(SUMS), sums);
            Files.move(fresh, folder, StandardCopyOption.ATOMIC_MOVE);
            FolderTree.remove(run.slices());
        } catch (IOException e) {
            throw run.notWritable(e);
        }
    }

    /** Links or moves a file into the folder and returns its line for the checksum file. */
    private static String keep(Path original, Path folder, String file, RunFolder run) throws IOException {
        Path real = original.toRealPath();
        if (Files.exists(run.slices()) && real.startsWith(run.slices().toRealPath())) {
            Files.move(real, folder.resolve(file));
        } else {
            Files.createSymbolicLink(folder.resolve(file), real);
        }
        return Sha256.hex(Files.readAllBytes(folder.resolve(file))) + BETWEEN + file;
    }

    /**
     * Opens the folder of a run.
     *
     * @throws CodedException ADG-711 if a file is missing or has changed
     */
    static DatasetFolder open(Path folder) {
        try {
            for (String line : Files.readAllLines(folder.resolve(SUMS))) {
                int end = line.indexOf(BETWEEN);
                requireUnchanged(folder.resolve(line.substring(end + BETWEEN.length())), line.substring(0, end));
            }
        } catch (IOException e) {
            throw new CodedException(
                    ErrorCode.RUN_DATA_CHANGED,
                    "The run's images cannot be read in " + folder + ": " + FileErrors.reason(e) + ".",
                    e);
        }
        return DatasetFolder.open(folder);
    }

    private static void requireUnchanged(Path file, String sum) throws IOException {
        String problem;
        try {
            problem = Sha256.hex(Files.readAllBytes(file)).equals(sum) ? "" : " has changed";
        } catch (NoSuchFileException e) {
            problem = " has been removed";
        }
        if (!problem.isEmpty()) {
            Path original = Files.isSymbolicLink(file) ? Files.readSymbolicLink(file) : file;
            throw new CodedException(
                    ErrorCode.RUN_DATA_CHANGED,
                    "File " + original + problem + " since the run started. Restore it, or start a new run.");
        }
    }

    private static String ending(Path file) {
        String name = file.getFileName().toString();
        return name.substring(name.lastIndexOf('.'));
    }
}
