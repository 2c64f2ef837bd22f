package org.asyndgan.cli.plan;

import java.util.List;
import org.asyndgan.imaging.inspect.DataProfile;
import org.asyndgan.imaging.inspect.SiteProfile;
import org.asyndgan.protocol.RunSettings;

/** What the synthetic data set of a federation will cost. It is planned before the generator's machine is known. */
public final class DatasetForecast {

    // Seconds per pixel of a forward pass at the default width, from StepTimes.measure on a Xeon at 2 GHz.
    private static final double REFINER_SECONDS = 0.73e-6;
    private static final double PAPER_GENERATOR_SECONDS = 11.3e-6;
    private static final double DENOISING_SECONDS = 1.23e-6;

    private DatasetForecast() {}

    /** Describes the data set's size, the time to generate it, and the disk space that the run needs on the brokers. */
    public static List<String> describe(RunSettings run, DataProfile data) {
        long images = data.sites().values().stream()
                .mapToLong(SiteProfile::trainingImages)
                .sum();
        int sites = data.sites().size();
        int denoisers = run.hasDraft() ? DraftSchedule.denoisers(data) : 0;
        long samples =
                run.samples(run.asksForVolumes() ? images : images * run.image().views());
        long bytes = samples * run.bytesPerSample();
        var forecast =
                RunForecast.ofOneCore(times(run, denoisers), sites, denoisers, new RunForecast.Images(images, 0, 0));
        double seconds = samples * forecast.sample(run);
        long batches = RunDisk.ofBatches(run, sites);
        return List.of(
                "Data set: about " + samples + " synthetic images for " + images + " real ones, "
                        + RunMemory.size(bytes)
                        + ". Generating it takes roughly " + RunForecast.time(seconds)
                        + " on one core at 2 GHz; choose another size with --generator-samples",
                "Brokers' disk: up to " + RunMemory.size(bytes + batches)
                        + " per replica, besides the compressed masks. The data set stays until its topic is deleted, and "
                        + RunMemory.size(batches) + " of batches and gradients expire with the retention period");
    }

    private static StepTimes times(RunSettings run, int denoisers) {
        double width = (double) run.generator().width()
                / RunSettings.DEFAULT.generator().width();
        double generation = width * width * (denoisers > 0 ? REFINER_SECONDS : PAPER_GENERATOR_SECONDS);
        return new StepTimes(generation, 0, 0, 0, DENOISING_SECONDS, 0);
    }
}
