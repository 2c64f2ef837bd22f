package org.asyndgan.discriminator.worker;

import java.nio.file.Path;
import org.asyndgan.worker.Worker;
import org.asyndgan.worker.setting.Settings;
import org.asyndgan.worker.setting.WorkerArguments;

/** Trains one site's discriminator and answers the generator's batches, in one run after the other. */
public final class DiscriminatorWorker {

    static final String KIND = "site";

    private DiscriminatorWorker() {}

    /** Flags such as {@code --asyndgan.site.name=mercy} win over environment and files. */
    public static void main(String[] arguments) {
        System.exit(run(WorkerArguments.parse(arguments)));
    }

    /** Runs until it is told to end, or until the end of the run if one is named. Returns the exit code. */
    public static int run(WorkerArguments arguments) {
        return Worker.run(KIND, arguments);
    }

    /**
     * Writes to a folder what the site would publish by joining a run, and connects to nothing.
     *
     * @param arguments whose run flags, over the defaults, describe the run
     * @param folder missing or empty
     * @return a summary for whoever decides about taking part
     * @throws WorkerException ADG-424 if the folder holds something or cannot be written
     */
    public static String dryRun(WorkerArguments arguments, Path folder) {
        return Settings.withBean(KIND, arguments, DryRun.class, dryRun -> dryRun.write(folder.toAbsolutePath()));
    }
}
