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

/** {@code asyndgan import}: converts volumes and HDF5 files to a site folder of slices. */
@Command(
        name = "import",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Converts NIfTI volumes, DICOM series or the paper's HDF5 files to 2D slices for one site. A manifest"
                    + " records the patients, so that no patient is in both the training and the test set.",
            "The input folder contains images/PATIENT.nii.gz or a DICOM series images/PATIENT/, and a matching labels/"
                    + " folder. Patient names and ids inside DICOM files are never read.",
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

    @Option(names = "--out", required = true, paramLabel = "DIR", description = "Parent of the new site folder.")
    private Path out;

    @Option(names = "--site", required = true, paramLabel = "NAME", description = "Name of the site.")
    private String site;

    @Option(
            names = "--min-labelled",
            paramLabel = "PIXELS",
            description = "Skips slices with fewer labelled pixels, as in the paper (${DEFAULT-VALUE}).")
    private int minLabelled = ImportSettings.MIN_LABELLED;

    @Option(names = "--outline", description = "Labels the outline of the head as a separate class, value 255.")
    private boolean outline;

    @Option(names = "--per-slice", description = "Scales intensities per slice instead of per volume.")
    private boolean perSlice;

    @Option(
            names = "--modality",
            paramLabel = "NAME",
            description = "Data set to read from an HDF5 brain file (${DEFAULT-VALUE}).")
    private String modality = "t2";

    @Option(
            names = "--plane",
            paramLabel = "NAME",
            description = "Slicing plane: axial, coronal or sagittal. By default the acquisition plane, which must be"
                    + " the same for all volumes.")
    private Plane plane;

    @Option(names = "--by-index", description = "Aligns labels by voxel index if neither file has patient coordinates.")
    private boolean byIndex;

    @Option(names = "--overwrite", description = "Replaces the site folder from an earlier import.")
    private boolean overwrite;

    @Override
    public Integer call() {
        LogFile.anywhere();
        var settings = new ImportSettings(
                site, minLabelled, outline, !perSlice, modality, Optional.ofNullable(plane), byIndex, overwrite);
        new VolumeImport(settings, out).take(from).lines().forEach(line -> spec.commandLine()
                .getOut()
                .println(line));
        spec.commandLine().getOut().flush();
        return 0;
    }
}
