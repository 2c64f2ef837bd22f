package org.asyndgan.cli.centre;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.asyndgan.base.AtomicFile;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.cli.option.MainOptions;
import org.asyndgan.cli.option.RunFlags;
import org.asyndgan.cli.option.WarningOption;
import org.asyndgan.imaging.inspect.DataProfile;
import org.asyndgan.imaging.inspect.ProfileChecks;
import org.asyndgan.imaging.inspect.ProfileFile;
import org.asyndgan.imaging.inspect.ProfileTable;
import org.asyndgan.imaging.problem.Warning;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runs.plan.DataSettings;
import org.asyndgan.runs.plan.Preset;
import org.asyndgan.runs.plan.RunCost;
import org.asyndgan.runs.plan.RunPlanner;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code asyndgan plan}: derives a run file from the sites' profiles. */
@Command(
        name = "plan",
        description = {
            "Compares the sites' profiles and writes a run file that suits their data.",
            "Each site writes its profile with `asyndgan inspect --profile`."
        },
        footer = {
            "  ./asyndgan plan mercy.json st-mary.json --run liver --out liver.json",
            "  ./asyndgan generator --kit kits/generator --run-file liver.json"
        })
@MainOptions({"--run", "--out", "--accept", "--preset", "--mode", "--image-size", "--image-spacing"})
public final class PlanCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Parameters(arity = "1..*", paramLabel = "PROFILE", description = "One file per site, named SITE.json.")
    private List<Path> profiles;

    @Option(names = "--out", paramLabel = "FILE", description = "The run file to write (${DEFAULT-VALUE}).")
    private Path file = Path.of("run.json");

    @Mixin
    private final WarningOption warnings = new WarningOption();

    @Mixin
    private final RunFlags flags = RunFlags.ofPlan(Preset.DEFAULT);

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        DataProfile data = ProfileFile.read(profiles);
        List<Warning> found = ProfileChecks.withoutFiles(data);
        Plane plane = flags.planner().requested().image().plane();
        if (plane != Plane.NONE && plane != data.grid().plane()) {
            throw new IllegalArgumentException("The profiles were not measured in the " + plane
                    + " plane; omit --image-plane, or ask the sites to pass it to inspect");
        }
        RunSettings run = plan(data, found, flags, out);
        RunPlanner.requireDenoiser(run, RunPlanner.denoisers(run, data));
        out.println(RunPlanner.describeStages(run, data));
        out.println(new RunCost(run, data).describeDataset());
        if (found.stream().anyMatch(Warning::spoilsScores)) {
            out.println(
                    "A site that corrects its data sends a new profile. It passes any --label-map, without the prefix SITE:, to both inspect and site.");
        }
        found.addAll(RunPlanner.draftWarnings(run, data));
        Warning.requireAccepted(found, warnings.accepted());
        String json = run.toJson();
        // Fails here if the profiles' names make the file too long for the workers.
        RunSettings.fromJson(json);
        try {
            AtomicFile.write(file, temporary -> Files.writeString(temporary, json));
        } catch (IOException e) {
            throw new CodedException(
                    ErrorCode.RESULT_UNUSABLE,
                    "Cannot write " + file + ": " + FileErrors.reason(e) + ". Choose another file with --out.",
                    e);
        }
        out.println("Start the generator, and the sites' dry runs, with --run-file " + file);
        out.println("If your federation has further sites, the generator waits for them unless you add --sites "
                + String.join(",", data.sites().keySet()));
        return 0;
    }

    /** Prints the profiles and the warnings, and returns the settings that suit the data. */
    public static RunSettings plan(DataProfile data, List<Warning> warnings, RunFlags flags, PrintWriter out) {
        ProfileTable.lines(data).forEach(out::println);
        warnings.forEach(out::println);
        RunSettings run = flags.planner().plan(data);
        List<Warning> lost = new ArrayList<>(ProfileChecks.lostClasses(data, run.dataset()));
        lost.addAll(RunPlanner.draftWarnings(run, data));
        lost.forEach(out::println);
        if (warnings.isEmpty() && lost.isEmpty()) {
            out.println("No problems found.");
        }
        out.println(DataSettings.describe(run, data));
        return run;
    }
}
