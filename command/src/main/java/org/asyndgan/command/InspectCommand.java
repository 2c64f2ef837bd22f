package org.asyndgan.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.asyndgan.base.FolderTree;
import org.asyndgan.imaging.inspect.Inspection;
import org.asyndgan.imaging.volume.SliceCache;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code asyndgan inspect}: checks and summarises a data set. */
@Command(
        name = "inspect",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Checks every image in a folder and prints a summary: sites, image counts, sizes, classes, intensities,"
                    + " the train/test split and any warnings.",
            "The exit code is 1 if the folder is unusable."
        },
        footerHeading = "%nExample:%n",
        footer = "  ./asyndgan inspect --data /data/brain")
public final class InspectCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Option(names = "--data", required = true, paramLabel = "DIR", description = "Folder with one subfolder per site.")
    private Path data;

    @Mixin
    private final LabelOptions labels = new LabelOptions();

    @Override
    public Integer call() throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        Path slices = Files.createTempDirectory("asyndgan-slices-");
        Inspection inspection;
        try {
            inspection = Inspection.of(
                    SliceCache.of(data, slices, report -> report.lines().forEach(out::println)), labels.mapping());
        } finally {
            FolderTree.remove(slices);
        }
        inspection.all().forEach(out::println);
        if (!inspection.seriousWarnings().isEmpty()) {
            out.println("train and experiment reject this data unless you pass --ignore-warnings.");
        }
        out.flush();
        return inspection.isUsable() ? 0 : 1;
    }
}
