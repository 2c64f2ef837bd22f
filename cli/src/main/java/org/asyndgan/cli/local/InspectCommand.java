package org.asyndgan.cli.local;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.cli.centre.PlanCommand;
import org.asyndgan.cli.option.LabelOptions;
import org.asyndgan.cli.option.MainOptions;
import org.asyndgan.cli.option.RunFlags;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.inspect.Inspection;
import org.asyndgan.imaging.inspect.ProfileFile;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.Structures;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.problem.Warning;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runs.plan.MaskRehearsal;
import org.asyndgan.runs.plan.Preset;
import org.asyndgan.runs.plan.RunPlanner;
import org.asyndgan.runs.report.ContactSheet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code asyndgan inspect}: checks and summarises a data set. */
@Command(
        name = "inspect",
        description = {
            "Checks every image in a folder and prints a summary: sites, image counts, sizes, classes, intensities,"
                    + " the train/test split, the sites' profiles, any warnings, and whether new masks can be made. Also writes a contact sheet, or with --profile the profile instead.",
            "The exit code is 1 if the folder is unusable or the sheet cannot be written."
        },
        footer = "  ./asyndgan inspect --data /data/brain")
@MainOptions({"--data", "--label-map", "--sheet", "--profile", "--withhold-statistics"})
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

    @Option(
            names = "--profile",
            paramLabel = "FILE",
            description = "Writes one site's profile as JSON, for the centre's `asyndgan plan`. Name it SITE.json.")
    private Path profile;

    @Option(
            names = "--withhold-statistics",
            description =
                    "Leaves the class intensities out of the profile, but not the range of a channel such as PET.")
    private boolean withholdsStatistics;

    @Mixin
    private final RunFlags flags = RunFlags.ofPlan(
            Preset.DEFAULT,
            RunSettings.DEFAULT.values().keySet().stream()
                    .filter(path -> !path.matches("image\\..*|generator\\.(organs|realMasks)"))
                    .toArray(String[]::new));

    @Override
    public Integer call() throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        if (profile != null && spec.commandLine().getParseResult().hasMatchedOption("--sheet")) {
            throw new IllegalArgumentException(
                    "--profile cannot be combined with --sheet, because the profile is sent to"
                            + " the centre and the sheet shows real images; run the command once for each");
        }
        DatasetFolder folder = withProgress(() -> DatasetFolder.open(data).with(labels.mapping()));
        if (profile != null
                && (folder.sites().size() > 1 || folder.trainingSites().isEmpty())) {
            throw new IllegalArgumentException(
                    "--profile describes the training cases of one site; pass that site's folder as --data");
        }
        DatasetSummary summary = withProgress(() ->
                DatasetSummary.of(folder, flags.planner().requested().image().reading()));
        Inspection inspection = Inspection.of(folder, summary);
        inspection.lines().forEach(out::println);
        RunSettings run = PlanCommand.plan(summary.profile(), inspection.warnings(), flags, out);
        List<Warning> serious = new ArrayList<>(inspection.seriousWarnings());
        RunPlanner.draftWarnings(run, summary.profile()).stream()
                .filter(Warning::spoilsScores)
                .forEach(serious::add);
        if (!serious.isEmpty()) {
            out.println("train rejects this data unless you pass " + Warning.flagToAccept(serious) + ".");
        }
        if (profile == null && run.draftSteps() > 0 && RunPlanner.denoisers(run, summary.profile()) == 0) {
            out.println(
                    "No site here has enough training patients for a denoiser, so a run on this data alone needs --preset paper.");
        }
        if (!run.generator().realMasks() && summary.cases(Split.TRAIN) > 0) {
            MaskRehearsal.inspect(folder.trainingSites(), summary, run, trainArguments(serious), out);
        }
        if (profile == null) {
            writeSheet(folder, run);
            out.println("Contact sheet, which shows real images: " + sheet);
        } else {
            Structures.requirePublishableNames(folder.sites());
            writeProfile(summary, out);
        }
        return 0;
    }

    private static <T> T withProgress(Supplier<T> work) {
        Screen screen = Screen.open();
        try (screen) {
            return work.get();
        }
    }

    /** The arguments with which {@code train} reads the data as this command has. */
    private List<String> trainArguments(List<Warning> serious) {
        List<String> arguments = new ArrayList<>(List.of("train", "--run=first"));
        for (OptionSpec option : spec.commandLine().getParseResult().matchedOptionsSet()) {
            if (!Set.of("--sheet", "--profile", "--withhold-statistics").contains(option.longestName())) {
                option.originalStringValues().forEach(value -> arguments.add(option.longestName() + "=" + value));
            }
        }
        if (!serious.isEmpty()) {
            arguments.add(Warning.flagToAccept(serious).replace(' ', '='));
        }
        return arguments;
    }

    private void writeSheet(DatasetFolder folder, RunSettings run) throws IOException {
        try {
            ContactSheet.write(sheet, folder, run);
        } catch (UncheckedIOException e) {
            throw new CodedException(
                    ErrorCode.RESULT_UNUSABLE, e.getMessage() + ". Choose another file with --sheet.", e);
        }
    }

    private void writeProfile(DatasetSummary summary, PrintWriter out) {
        ProfileFile.write(profile, summary.sites().get(0).profile(), withholdsStatistics);
        out.println("Profile, to read and then send to the centre: " + profile
                + (withholdsStatistics ? "" : ". It has mean intensities; --withhold-statistics omits them."));
        Path earlier = profile.resolveSibling(sheet);
        if (Files.exists(earlier)) {
            out.println("Do not send " + earlier + ", which lies beside it and shows real images.");
        }
    }
}
