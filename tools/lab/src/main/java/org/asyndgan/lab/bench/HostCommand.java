package org.asyndgan.lab.bench;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck;
import org.asyndgan.discriminator.algorithm.gradient.RealSamples;
import org.asyndgan.discriminator.algorithm.gradient.SiteDiscriminator;
import org.asyndgan.discriminator.algorithm.gradient.WarmUp;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.privacy.KeyedRandom;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.Split;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.nn.network.Adam;
import org.asyndgan.nn.network.AdamSettings;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.EightBitGradient;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SyntheticBatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code asyndgan bench host}: measures the part of a step that no GPU can speed up. */
@Command(
        name = "host",
        description = {
            "Measures the CPU time of a step outside the engine, for 16 images of 256 x 256 pixels with four channels.",
            "It is summed over all threads, and excludes Kafka and copies to a device."
        },
        footer = "  ./asyndgan bench host --data DATA/brats2018_4ch/Dataset013_brats2013")
final class HostCommand implements Runnable {

    private static final int WARM_UP_STEPS = 6;
    private static final int STEPS = 12;
    private static final RunSettings RUN = RunSettings.DEFAULT.with(Map.of(
            "batchSize",
            16,
            "image.size",
            256,
            "image.patch",
            256,
            "image.channels",
            List.of("T1", "T1ce", "T2", "FLAIR"),
            "image.labels",
            List.of(0, 1, 2, 3),
            "image.plane",
            Plane.AXIAL,
            "image.spacing",
            0.9,
            "image.body",
            true));

    @Option(
            names = "--data",
            paramLabel = "DIR",
            required = true,
            description = "One site with the channels and labels of BraTS.")
    private Path data;

    private final byte[] secret = new byte[32];

    @Override
    public void run() {
        LogFile.anywhere();
        Engine.useThreads(1);
        SiteDataset dataset =
                SiteDataset.load(SiteFolder.open(data).only(Set.of(Split.TRAIN)), RUN.classTable(), RUN.dataset());
        SharedMasks masks = SharedMasks.of(RUN, dataset, secret);
        CopyCheck check = CopyCheck.of(CopyCheck.Mode.PAUSE, RUN, masks, dataset.patients())
                .orElseThrow();
        List<SyntheticBatch> batches = IntStream.range(0, WARM_UP_STEPS + STEPS)
                .mapToObj(step -> batch(masks, step))
                .toList();
        var random = new SplittableRandom(1);
        FloatTensor gradient = FloatTensor.generate(
                i -> random.nextDouble(-1e-4, 1e-4), batches.get(0).images().shape());

        measure("site: copy check", batches, check::check);
        measure("site: quantising", batches, batch -> EightBitGradient.of(gradient, batch.id()));
        for (boolean hasDevice : List.of(true, false)) {
            try (var network = new FreeNetwork(RUN.discriminatorNetwork().open(1), gradient, hasDevice)) {
                var adam = new Adam(network.parameters(), AdamSettings.GAN);
                RealSamples real = RealSamples.of(RUN, masks, new KeyedRandom(secret));
                var site = new SiteDiscriminator(RUN, network, adam, masks, real, WarmUp.NONE, Optional.empty());
                measure(
                        "site: answer, with losses " + (hasDevice ? "on the device (torch)" : "in Java (nd4j)"),
                        batches,
                        site::answer);
            }
        }
    }

    /** Returns images that have the class means of the real ones. */
    private static SyntheticBatch batch(SharedMasks masks, int step) {
        List<MaskUse> uses = IntStream.range(step * RUN.batchSize(), (step + 1) * RUN.batchSize())
                .mapToObj(i -> new MaskUse(masks.ids().get(i % masks.count()), 0))
                .toList();
        FloatTensor images = FloatTensor.stack(
                uses.stream().map(use -> masks.sample(use).classMeans()).toList());
        return new SyntheticBatch(new BatchId(masks.site(), step), GeneratorVersion.INITIAL, uses, images);
    }

    private static void measure(String name, List<SyntheticBatch> batches, Consumer<SyntheticBatch> step) {
        batches.subList(0, WARM_UP_STEPS).forEach(step);
        long start = cpuNanos();
        batches.subList(WARM_UP_STEPS, batches.size()).forEach(step);
        System.out.printf(Locale.ROOT, "%5.0f ms  %s%n", (cpuNanos() - start) / 1e6 / STEPS, name);
    }

    private static long cpuNanos() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return Arrays.stream(threads.getAllThreadIds())
                .map(threads::getThreadCpuTime)
                .sum();
    }
}
