package org.asyndgan.command;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.asyndgan.command.progress.LogFile;
import org.asyndgan.imaging.dataset.SiteImport;
import org.asyndgan.imaging.hdf5.Hdf5Import;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code asyndgan import}: converts an HDF5 file or a folder of volumes to a plain site folder. */
@Command(
        name = "import",
        description = {
            "Converts one of the paper's HDF5 files to a site folder of slices, or a folder of volumes to a site folder"
                    + " of NIfTI files. A manifest records the patients and the split.",
            "Only HDF5 files need this: all commands read volumes directly. See docs/data.md."
        },
        footer = {
            "  ./asyndgan import --from brats.h5 --site ours --out /data/brain",
            "  ./asyndgan inspect --data /data/brain"
        })
public final class ImportCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--from",
            required = true,
            paramLabel = "PATH",
            description = "HDF5 file, or site folder of volumes.")
    private Path from;

    @Option(names = "--out", required = true, paramLabel = "DIR", description = "Parent of the new site folder.")
    private Path out;

    @Option(names = "--site", required = true, paramLabel = "NAME", description = "Name of the site.")
    private String site;

    @Option(
            names = "--modality",
            paramLabel = "NAME",
            description = "Name or number of the only channel to keep (default: all; t2 for an HDF5 brain file).")
    private Optional<String> modality = Optional.empty();

    @Option(names = "--overwrite", description = "Replaces the site folder from an earlier import.")
    private boolean overwrite;

    @Override
    public void run() {
        LogFile.anywhere();
        List<String> lines = Files.isRegularFile(from)
                ? new Hdf5Import(site, modality.orElse("t2"), out, overwrite).take(from)
                : new SiteImport(site, modality, out, overwrite).take(from);
        lines.forEach(spec.commandLine().getOut()::println);
    }
}
