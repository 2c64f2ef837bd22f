package org.asyndgan.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.command.plan.DataSettings;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.Warning;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.inspect.Inspection;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code asyndgan inspect}: checks and summarises a data set. */
@Command(
        name = "inspect",
        description = {
            "Checks every image in a folder and prints a summary: sites, image counts, sizes, classes, intensities,"
                    + " the train/test split and any warnings. Also writes a contact sheet.",
            "The exit code is 1 if the folder is unusable or the sheet cannot be written."
        },
        footer = "  ./asyndgan inspect --data /data/brain")
public final class InspectCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Option(names = "--data", required = true, paramLabel = "DIR", description = "Folder with one subfolder per site.")
    private Path data;

    @Mixin
    private final LabelOptions labels = new LabelOptions();

    @Option(
            names = "--sheet",
            paramLabel = "FILE",
            description = "PNG file for a contact sheet of what the networks will see (${DEFAULT-VALUE}).")
    private Path sheet = Path.of("inspect.png");

    @Override
    public Integer call() throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        DatasetFolder folder = DatasetFolder.open(data).with(labels.mapping());
        DatasetSummary summary = DatasetSummary.of(folder);
        Inspection inspection = Inspection.of(folder, summary);
        inspection.all().forEach(out::println);
        if (!inspection.seriousWarnings().isEmpty()) {
            out.println("train and experiment reject this data unless you pass "
                    + Warning.flagToAccept(inspection.seriousWarnings()) + ".");
        }
        RunSettings run = DataSettings.apply(RunSettings.DEFAULT, Set.of(), folder, summary, false);
        out.println("Run flags that suit this data, for the generator of an async federation (train needs none):");
        out.println("  " + flags(run));
        try {
            ContactSheet.write(sheet, folder, run);
        } catch (UncheckedIOException e) {
            throw new CodedException(
                    ErrorCode.RESULT_UNUSABLE, e.getMessage() + ". Choose another file with --sheet.", e);
        }
        out.println("Contact sheet, which shows real images: " + sheet);
        return 0;
    }

    /** The flags for the settings that differ from the defaults, quoted for a shell where necessary. */
    private static String flags(RunSettings run) {
        Map<String, Object> defaults = RunSettings.DEFAULT.values();
        StringJoiner flags = new StringJoiner(" ");
        run.values().forEach((path, value) -> {
            if (path.equals("image.size") || !value.equals(defaults.get(path))) {
                String text = value instanceof List<?> list
                        ? list.stream().map(String::valueOf).collect(Collectors.joining(","))
                        : value.toString();
                flags.add(RunFlags.flag(path) + "="
                        + (text.matches("[\\w,.:=+@-]*") ? text : "'" + text.replace("'", "'\\''") + "'"));
            }
        });
        return flags.toString();
    }
}
