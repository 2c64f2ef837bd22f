package org.asyndgan.command;

import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.asyndgan.discriminator.worker.DiscriminatorWorker;
import org.asyndgan.discriminator.worker.PolicyProperties;
import org.asyndgan.discriminator.worker.SiteProperties;
import org.asyndgan.worker.setting.WorkerArguments;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code asyndgan site}: one site's discriminator, beside the site's images. */
@Command(
        name = "site",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        modelTransformer = SiteCommand.SiteFlags.class,
        description = {
            "Runs one site's discriminator beside the site's images, which it never sends anywhere.",
            "The site sends its masks, and gradients and losses on synthetic images.",
            "It joins one run after the other, each only within its policy and after approval: see `asyndgan runs`.",
            "Run flags are further conditions: it declines runs with other values."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ./asyndgan site --kit kits/mercy --data /data/mercy --image-size 128 --dry-run /tmp/leaves",
            "  ./asyndgan site --kit kits/mercy --data /data/mercy --image-size 128"
        })
public final class SiteCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--dry-run",
            paramLabel = "DIR",
            description =
                    "Writes what the site would publish into this folder, with a summary, and connects to nothing.")
    private Path dryRun;

    @Override
    public Integer call() {
        WorkerArguments arguments = WorkerFlags.start(spec);
        if (dryRun == null) {
            return DiscriminatorWorker.run(arguments);
        }
        spec.commandLine().getOut().println(DiscriminatorWorker.dryRun(arguments, dryRun));
        spec.commandLine().getOut().flush();
        return 0;
    }

    static final class SiteFlags extends WorkerFlags {
        SiteFlags() {
            super(SiteProperties.class, PolicyProperties.class);
        }
    }
}
