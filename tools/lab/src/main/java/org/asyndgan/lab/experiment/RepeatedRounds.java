package org.asyndgan.lab.experiment;

import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.cli.plan.LocalSettings;
import org.asyndgan.cli.plan.RunFolder;
import org.asyndgan.cli.plan.Scoring;
import org.asyndgan.cli.run.WorkerCommands;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.FieldOfView;
import org.asyndgan.imaging.mask.MaskComparison;
import org.asyndgan.kafka.codec.SchemaRegistry;
import org.asyndgan.kafka.codec.Topic;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.kafka.log.LogWriter;
import org.asyndgan.lab.bench.ManagedWorkers;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.nn.architecture.GeneratorKind;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SampleOrigin;
import org.asyndgan.protocol.SiteShare;
import org.asyndgan.protocol.SyntheticSample;
import org.asyndgan.runtime.StopSignal;
import org.asyndgan.segmentation.worker.SegmentationTrainer;

/**
 * Runs the trainer and the sites of a finished local run again, through Kafka, on any data set.
 *
 * <p>The sites must have joined a run to get its U-Net, so a generator takes two steps with them. The given samples
 * then replace its own, as their next revision.
 */
final class RepeatedRounds {

    private static final Map<String, Object> SHORT_GENERATOR = Map.of(
            "mode",
            FoldMode.SYNC,
            "steps",
            2,
            "draft.steps",
            0,
            "generator.kind",
            GeneratorKind.DIRECT,
            "generator.width",
            4,
            "generator.realMasks",
            true,
            "generator.samples",
            16,
            "discriminator.width",
            4,
            "image.sliceSpacing",
            0.0);

    private RepeatedRounds() {}

    /** Returns a subfolder of the run, which holds the new one. If that is finished already, nothing is run. */
    static RunFolder run(RunFolder source, String name, List<TrainingSample> samples) {
        RunFolder earlier = new RunFolder(source.path().resolve(name));
        if (Files.exists(earlier.settings())
                && Files.exists(earlier.stateOf(WorkerCommands.SEGMENTER).resolve(SegmentationTrainer.ROUNDS_FILE))) {
            return earlier;
        }
        earlier.discard();
        RunFolder folder = RunFolder.create(source.path(), name);
        RunSettings run = withRounds(source.run().with(SHORT_GENERATOR));
        var local = new LocalSettings(
                source.data().toString(),
                source.local().labelMap(),
                Scoring.SYNTHETIC_ONLY,
                Map.of("asyndgan.site.copy-check", "OFF"));
        try (StopSignal stop = StopSignal.ofThisProcess();
                LocalStack stack = LocalStack.open(folder.path());
                var workers = new ManagedWorkers(stack, run, local, folder, List.of())) {
            workers.roles().stream()
                    .filter(role -> !role.equals(WorkerCommands.SEGMENTER))
                    .forEach(workers::start);
            await(workers, WorkerCommands.GENERATOR, stop);
            publish(RunFolder.link(stack), run, samples);
            workers.start(WorkerCommands.SEGMENTER);
            await(workers, WorkerCommands.SEGMENTER, stop);
        }
        return folder;
    }

    /** Gives a run without rounds the default number. */
    static RunSettings withRounds(RunSettings run) {
        return run.hasRounds()
                ? run
                : run.with(
                        "segmentation.rounds",
                        RunSettings.DEFAULT.segmentation().rounds());
    }

    private static void await(ManagedWorkers workers, String role, StopSignal stop) {
        while (!workers.isDone(role)) {
            if (stop.isRequested()) {
                throw new CodedException(ErrorCode.SOAK_STOPPED, "The rounds were stopped before they finished.");
            }
            workers.requireHealthy();
            stop.await(Duration.ofMillis(200));
        }
    }

    private static void publish(LinkSettings link, RunSettings run, List<TrainingSample> samples) {
        Topic<SyntheticSample> topic = link.topics(run).samples();
        var origin = new SampleOrigin(
                run.seed(),
                List.of(new SiteShare(1, 1, 1, 1)),
                0,
                0,
                List.of(),
                /* revision= */ 1,
                MaskComparison.NONE,
                0,
                List.of());
        FieldOfView view = FieldOfView.whole(run.image().size(), run.image().size());
        try (var registry = new SchemaRegistry(link.registry());
                var writer = new LogWriter(link.broker(), "samples", topic.maxBytes())) {
            writer.write(IntStream.range(0, samples.size())
                    .mapToObj(i -> SyntheticSample.of(
                            GeneratorVersion.INITIAL, i, samples.size(), 0, samples.get(i), view, origin))
                    .map(sample -> registry.record(topic, sample)));
        }
    }
}
