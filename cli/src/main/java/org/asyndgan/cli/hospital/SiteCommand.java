package org.asyndgan.cli.hospital;

import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.asyndgan.cli.option.MainOptions;
import org.asyndgan.cli.option.WorkerFlags;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.discriminator.worker.DiscriminatorWorker;
import org.asyndgan.discriminator.worker.PolicyProperties;
import org.asyndgan.discriminator.worker.SiteProperties;
import org.asyndgan.runtime.setting.WorkerArguments;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code asyndgan site}: runs one site's discriminator where its images are stored. */
@Command(
        name = "site",
        description = {
            "Trains one site's discriminator on its local images, which never leave the site.",
            "The site sends its masks, its answers to synthetic images, Dice scores, and whether the synthetic intensities match its own. It sends weights only with --send-weights.",
            "It joins one run at a time, if the run meets its policy and is approved; see `asyndgan runs`.",
            "--run-file describes the run for --dry-run; otherwise the site declines runs that differ from it."
        },
        footer = {
            "  ./asyndgan site --kit kits/mercy --data /data/mercy --run-file run.json --dry-run review",
            "  ./asyndgan site --kit kits/mercy --data /data/mercy"
        })
@MainOptions({
    "--kit",
    "--data",
    "--dry-run",
    "--run-file",
    "--label-map",
    "--accept",
    "--allow",
    "--withhold-body",
    "--send-weights"
})
public final class SiteCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--dry-run",
            paramLabel = "DIR",
            description =
                    "Writes the data that the site would publish, and a summary, to this folder without connecting.")
    private Path dryRun;

    @Mixin
    private final WorkerFlags flags =
            WorkerFlags.of(SiteProperties.class, PolicyProperties.class).withRunConditions();

    @Override
    public Integer call() {
        WorkerArguments arguments = flags.start();
        if (dryRun == null) {
            return DiscriminatorWorker.run(arguments);
        }
        String summary;
        try (Screen screen = Screen.open()) {
            summary = DiscriminatorWorker.dryRun(
                    arguments, dryRun, (steps, maxSteps) -> screen.progress("denoiser steps", steps, maxSteps, ""));
        }
        spec.commandLine().getOut().println(summary);
        if (flags.hasRunFileOfEarlierRelease()) {
            spec.commandLine()
                    .getOut()
                    .println("An EARLIER RELEASE wrote this run file, and the above holds for a new run from it."
                            + " If that release has already opened the run, its body masks are EXACT, and can show a face;"
                            + " `asyndgan runs show` describes an open run.");
        }
        return 0;
    }
}
