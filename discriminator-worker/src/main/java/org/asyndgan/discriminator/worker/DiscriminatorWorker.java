package org.asyndgan.discriminator.worker;

import java.nio.file.Path;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.FolderTree;
import org.asyndgan.discriminator.approval.SiteLayout;
import org.asyndgan.imaging.prepared.CaseCache;
import org.asyndgan.runtime.Worker;
import org.asyndgan.runtime.setting.Settings;
import org.asyndgan.runtime.setting.WorkerArguments;

/** Trains one site's denoiser and discriminator and answers the generator's batches, one run at a time. */
public final class DiscriminatorWorker {

    static final String KIND = "site";

    private DiscriminatorWorker() {}

    /** Runs until the process is stopped or, if a run is named, until that run ends. Returns the exit code. */
    public static int run(WorkerArguments arguments) {
        return Worker.run(KIND, arguments);
    }

    /**
     * Writes everything that the site would publish on joining a run to a folder, without connecting.
     *
     * @param arguments the worker's arguments; their run flags are applied to the defaults to define the run
     * @param folder must be missing or empty
     * @param progress is told after each step of the denoiser's training, which can take minutes
     * @return a summary for the person who approves runs
     * @throws CodedException ADG-112 if the folder is not empty or cannot be written
     */
    public static String dryRun(WorkerArguments arguments, Path folder, TrainingProgress progress) {
        return Settings.withBean(
                KIND, arguments, DryRun.class, dryRun -> dryRun.write(folder.toAbsolutePath(), progress));
    }

    /** Receives the progress of a training, which may stop before its last step. */
    @FunctionalInterface
    public interface TrainingProgress {
        void trained(long steps, long maxSteps);
    }

    /** Returns one of a site's image caches in a state folder. The purpose is {@code run-R} for the worker of local run R, and {@code command-R} for its command. */
    public static CaseCache cache(Path state, String site, String purpose) {
        return new CaseCache(SiteLayout.imageCaches(state).resolve(site + "." + purpose));
    }

    /** Deletes the real images of all caches in a state folder, as far as possible. */
    public static void discardCaches(Path state) {
        FolderTree.discard(SiteLayout.imageCaches(state));
    }
}
