package org.asyndgan.command;

import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.asyndgan.command.progress.LogFile;
import org.asyndgan.imaging.volume.ImportSettings;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.imaging.volume.VolumeImport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code asyndgan import}: volumes and HDF5 files to a site's folder of slices. */
@Command(
        name = "import",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Cuts NIfTI volumes, DICOM series or the paper's HDF5 files into slices for one site. A manifest names"
                    + " the patients, so that none is in both training and test.",
            "The input folder holds images/PATIENT.nii.gz or a DICOM series images/PATIENT/, and labels/ likewise."
                    + " Patient names and ids inside DICOM files are never read.",
            "Labels are aligned with images in patient coordinates. Skipped files are listed. See docs/data.md."
        },
        footerHeading = "%nExample:%n",
        footer = {
            "  ./asyndgan import --from /data/brats --site ours --out /data/brain --outline",
            "  ./asyndgan inspect --data /data/brain"
        })
public final class ImportCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--from",
            required = true,
            paramLabel = "PATH",
            description = "Folder of volumes or series, or HDF5 file.")
    private Path from;

    @Option(names = "--out", required = true, paramLabel = "DIR", description = "Folder for the site's folder.")
    private Path out;

    @Option(names = "--site", required = true, paramLabel = "NAME", description = "Name of the site.")
    private String site;

    @Option(
            names = "--least-labelled",
            paramLabel = "PIXELS",
            description = "Slices with fewer labelled pixels are left out, as in the paper (${DEFAULT-VALUE}).")
    private int leastLabelled = ImportSettings.MIN_LABELLED;

    @Option(names = "--outline", description = "Marks the edge of the head as a class of its own, value 255.")
    private boolean outline;

    @Option(names = "--per-slice", description = "Scales intensities by slice instead of by volume.")
    private boolean perSlice;

    @Option(
            names = "--modality",
            paramLabel = "NAME",
            description = "Data set of an HDF5 brain file to take (${DEFAULT-VALUE}).")
    private String modality = "t2";

    @Option(
            names = "--plane",
            paramLabel = "NAME",
            description = "Cuts all volumes axial, coronal or sagittal. Otherwise each is cut as it was acquired, and"
                    + " all must be alike.")
    private Plane plane;

    @Option(names = "--by-index", description = "Aligns labels by voxel index if neither file has patient coordinates.")
    private boolean byIndex;

    @Option(names = "--overwrite", description = "Replaces the site's folder of an earlier import.")
    private boolean overwrite;

    @Override
    public Integer call() {
        LogFile.anywhere();
        var settings = new ImportSettings(
                site, leastLabelled, outline, !perSlice, modality, Optional.ofNullable(plane), byIndex, overwrite);
        new VolumeImport(settings, out).take(from).lines().forEach(line -> spec.commandLine()
                .getOut()
                .println(line));
        spec.commandLine().getOut().flush();
        return 0;
    }
}
