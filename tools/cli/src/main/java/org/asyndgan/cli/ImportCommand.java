package org.asyndgan.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.imaging.hdf5.Hdf5Import;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code asyndgan import}: converts an HDF5 file to a plain site folder. */
@Command(
        name = "import",
        description = {
            "Converts one of the paper's HDF5 files to a site folder of slices. A manifest records the patients and the split.",
            "Only HDF5 files need this: all commands read volumes directly. See docs/data.md."
        },
        footer = {
            "  ./asyndgan import --from brats.h5 --site ours --out /data/brain",
            "  ./asyndgan inspect --data /data/brain"
        })
public final class ImportCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Option(names = "--from", required = true, paramLabel = "PATH", description = "The HDF5 file.")
    private Path from;

    @Option(names = "--out", required = true, paramLabel = "DIR", description = "Parent of the new site folder.")
    private Path out;

    @Option(names = "--site", required = true, paramLabel = "NAME", description = "Name of the site.")
    private String site;

    @Option(
            names = "--modality",
            paramLabel = "NAME",
            description = "The images to take from a brain file (${DEFAULT-VALUE}).")
    private String modality = "t2";

    @Option(names = "--overwrite", description = "Replaces the site folder from an earlier import.")
    private boolean overwrite;

    @Override
    public void run() {
        LogFile.anywhere();
        if (Files.isDirectory(from)) {
            throw new CodedException(
                    ErrorCode.NOTHING_TO_IMPORT, "Folder " + from + " needs no import. Pass it to --data as it is.");
        }
        new Hdf5Import(site, modality, out, overwrite)
                .take(from)
                .forEach(spec.commandLine().getOut()::println);
    }
}
