package org.asyndgan.runs.plan;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.asyndgan.base.DiskSpace;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserPlan;
import org.asyndgan.generator.algorithm.folding.GeneratorMemory;
import org.asyndgan.imaging.inspect.DataProfile;
import org.asyndgan.imaging.prepared.CaseMemory;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.nn.backend.MemoryEstimate;
import org.asyndgan.nn.kernel.Threads;
import org.asyndgan.protocol.DraftLength;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.segmentation.algorithm.SampleFile;
import org.asyndgan.unet.RoundSchedule;
import org.asyndgan.unet.SegmentationTraining;
import org.asyndgan.unet.WorkTime;

/** What a run needs if all its workers share this machine: time, memory and disk space. */
public record RunCost(RunSettings run, DataProfile data) {

    /** The JVM with its garbage, the broker and the registry. */
    private static final long BASE_MEMORY = 1280L << 20;

    /** A site's trained denoiser, its discriminator and its copy check. */
    private static final long SITE_MEMORY = 150L << 20;

    private long samples() {
        return run.samples(data.trainingImages()
                * (run.geometry().asksForVolumes() ? 1L : run.image().views()));
    }

    /** Gives the size of the data set in one line, and says if the default limit has cut it. */
    public String describeDataset() {
        boolean isCut = run.generator().samples() == 0 && samples() == RunSettings.MAX_DEFAULT_SAMPLES;
        return "Data set: about " + samples() + " synthetic images for " + data.trainingImages() + " real ones, "
                + (long) Math.ceil(samples() * run.geometry().bytesPerSample() / 0x1p20) + " MiB"
                + (isCut ? ". That is the default limit" : "") + "; choose another size with --generator-samples";
    }

    /**
     * Measures this machine for a few seconds, with the threads that the engine is set to. Returns the cost, and which flags lower it.
     *
     * @param baselines the number of U-Nets on real images
     */
    public List<String> describe(int baselines) {
        List<Part> parts = parts(baselines, 1);
        double seconds = secondsOf(parts);
        String longest = WorkTime.describe(seconds);
        String shortest = WorkTime.describe(shortestSeconds(baselines));
        List<String> lines = new ArrayList<>();
        lines.add("On this machine the run takes " + longest + ", with about "
                + gibibytes(memoryBytes(Threads.networksAtOnce())) + " of memory and " + gibibytes(diskBytes())
                + " of disk space."
                + (shortest.equals(longest)
                        ? ""
                        : " If the guards stop the denoisers early, it may take only " + shortest + ".")
                + " These flags shorten its parts, but fewer steps or images can lower the quality:");
        parts.stream().filter(part -> part.seconds() > 0).forEach(part -> lines.add(part.line(seconds)));
        return lines;
    }

    /** The time with the shortest draft. A denoiser stops about halfway between its kept and its planned steps. */
    private double shortestSeconds(int baselines) {
        long draft = DraftLength.of(run, 1, 0);
        if (draft == run.draftSteps()) {
            return secondsOf(parts(baselines, 1));
        }
        RunSettings shortened = run.with(Map.of("draft.steps", draft, "steps", run.steps() - run.draftSteps() + draft));
        return secondsOf(new RunCost(shortened, data).parts(baselines, (1 + (double) draft / run.draftSteps()) / 2));
    }

    private static double secondsOf(List<Part> parts) {
        return parts.stream().mapToDouble(Part::seconds).sum();
    }

    /** @param trainedShare of the denoisers' planned steps */
    private List<Part> parts(int baselines, double trainedShare) {
        var time = new WorkTime(run);
        int atOnce = Engine.networksAtOnce();
        double denoisers = RunPlanner.denoiserSteps(run, data)
                .mapToDouble(steps -> time.denoiser(Math.round(trainedShare * steps)))
                .sum();
        long steps = run.segmentation().steps();
        long ofRounds = run.hasRounds()
                ? data.trainingSites() * (steps + RoundSchedule.of(run).steps())
                : 0;
        return List.of(
                new Part("the denoisers", denoisers / atOnce, "--draft-site-steps N"),
                // With a core to spare, the sites answer while the centre learns.
                new Part(
                        "the generator",
                        time.generator() + (atOnce == 1 ? time.answers() : 0),
                        run.draftSteps() > 0 ? "--draft-steps N" : "--steps N"),
                new Part("the images", time.images(samples()) / atOnce, "--generator-samples N"),
                new Part("the baselines", time.uNet(baselines * steps) / atOnce, "--no-baselines"),
                new Part("the U-Net", time.uNet(steps), "--segmentation-steps N"),
                new Part("the rounds", time.uNet(ofRounds) / atOnce, "--segmentation-rounds 0"));
    }

    /** The denoisers take turns, and have ended when the generator trains. All sites fine-tune their U-Nets at once. */
    private long memoryBytes(int slots) {
        int sites = data.trainingSites();
        long denoisers = Math.min(slots, RunPlanner.denoisers(run, data));
        long ofDenoisers = denoisers == 0 ? 0 : denoisers * bytesOf(DenoiserPlan.memory(run));
        long ofUNets = (run.hasRounds() ? sites : 1) * bytesOf(SegmentationTraining.memory(run));
        return BASE_MEMORY
                + sites * SITE_MEMORY
                + Math.max(ofDenoisers, bytesOf(GeneratorMemory.ofTraining(run, sites)))
                + ofUNets;
    }

    private static long bytesOf(MemoryEstimate estimate) {
        return estimate.heapBytes() + estimate.nativeBytes();
    }

    /** The prepared real images, the batches and answers in Kafka, and the data set. */
    private long diskBytes() {
        long pixels = (long) run.image().size() * run.image().size();
        long messages = run.draftSteps() * FloatTensor.elements(run.geometry().draftBatchShape())
                + (run.steps() - run.draftSteps())
                        * FloatTensor.elements(run.geometry().batchShape());
        return CaseMemory.keptBytes(data.trainingImages() * pixels, run.dataset())
                + 2 * messages
                + SampleFile.COPIES_WHEN_WRITTEN * samples() * run.geometry().bytesPerSample();
    }

    /** Fails with ADG-624 if the disk of this folder has too little free space. */
    public void requireDisk(Path folder) {
        DiskSpace.require(
                folder,
                diskBytes(),
                ErrorCode.RESULT_UNUSABLE,
                "The run",
                "choose another folder with --runs, or lower --generator-samples");
    }

    /** Rounds to a half, but not to 0. */
    private static String gibibytes(long bytes) {
        long halves = Math.max(1, Math.round(bytes / 0x1p29));
        return halves / 2 + (halves % 2 == 0 ? "" : ".5") + " GiB";
    }

    private record Part(String name, double seconds, String flag) {
        String line(double totalSeconds) {
            return String.format(Locale.ROOT, "  %-14s %3.0f %%  %s", name, 100 * seconds / totalSeconds, flag);
        }
    }
}
