package org.asyndgan.core.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.core.checkpoint.SnapshotSchedule;
import org.asyndgan.core.generator.CentralGenerator;
import org.asyndgan.core.generator.GeneratorLoop;
import org.asyndgan.core.generator.GeneratorObserver;
import org.asyndgan.core.memory.MemoryLog;
import org.asyndgan.core.protocol.BatchId;
import org.asyndgan.core.protocol.CopyCheckStatus;
import org.asyndgan.core.protocol.GeneratorVersion;
import org.asyndgan.core.protocol.MaskUse;
import org.asyndgan.core.protocol.NotFiniteException;
import org.asyndgan.core.protocol.Participation;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.protocol.SiteGradient;
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.core.protocol.SyntheticBatch;
import org.asyndgan.core.simulation.TinySites;
import org.asyndgan.core.site.DiscriminatorInput;
import org.asyndgan.core.site.MaskSource;
import org.asyndgan.core.site.SharedMasks;
import org.asyndgan.core.site.SiteDiscriminator;
import org.asyndgan.core.site.WarmUp;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.nn.architecture.PatchDiscriminator;
import org.asyndgan.nn.architecture.PatchSettings;
import org.asyndgan.nn.architecture.ResnetGenerator;
import org.asyndgan.nn.architecture.ResnetSettings;
import org.asyndgan.nn.network.Adam;
import org.asyndgan.nn.network.AdamSettings;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.SafeTensors;
import org.asyndgan.nn.network.StateDictionary;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sync folding over four sites is the reference algorithm: every D_j one Adam step, then one Adam step
 * of G on the mean loss of the same images through the updated D_j; five times, against PyTorch
 * (core/src/test/golden/reference_step.py).
 *
 * <p>The inputs of that script are what this test draws; {@code -Dreference.inputs=FILE} writes them.
 */
class ReferenceStepTest {

    private static final int STEPS = 5;
    private static final int SIZE = 8;
    private static final double RATE = 2e-3;
    private static final double AFTER_ONE_STEP = 1e-4;
    private static final double AFTER_FIVE_STEPS = 1e-3;

    private static final RunSettings RUN = RunSettings.DEFAULT
            .with(Map.of("seed", 7, "mode", "SYNC", "steps", 2 * STEPS, "batchSize", 2, "weighting", "EQUAL"))
            .with(Map.of("loss", "CROSS_ENTROPY", "learningRate", RATE))
            .with(Map.of(
                    "image.size", SIZE, "image.symmetry", "NONE", "generator.siteCode", 0, "generator.averaging", 0))
            .with(Map.of("discriminator.kind", "PATCH", "discriminator.learningRate", RATE));

    private final Map<String, FloatTensor> inputs = new LinkedHashMap<>();
    private final Map<String, FloatTensor> results = new LinkedHashMap<>();

    @Test
    void leadsToTheLossesAndWeightsOfTheReference(@TempDir Path root) throws Exception {
        List<Path> folders = TinySites.in(root, "a", "b", "c", "d");

        run(folders);

        String file = System.getProperty("reference.inputs");
        if (file != null) {
            SafeTensors.write(Path.of(file), inputs, Map.of());
        }
        Map<String, FloatTensor> known = golden("reference-step-inputs");
        assertThat(inputs.keySet()).isEqualTo(known.keySet());
        inputs.forEach((name, own) -> assertThat(own.toArray())
                .as(name)
                .containsExactly(known.get(name).toArray()));
        compare(golden("reference-step"));
    }

    @Test
    void aSiteSaysWhichLayerLeftTheFiniteNumbersFirst(@TempDir Path root) {
        Site site = site(TinySites.in(root, "a").get(0), 10);
        try (Network d = site.network()) {
            // model.2.weight overflows: the logits and all gradients become NaN.
            Map<String, FloatTensor> weights = new LinkedHashMap<>(StateDictionary.of(d.parameters()));
            int[] shape = weights.get("model.2.weight").shape();
            float[] huge = new float[(int) FloatTensor.elements(shape)];
            Arrays.fill(huge, Float.MAX_VALUE);
            weights.put("model.2.weight", FloatTensor.of(huge, shape));
            StateDictionary.assign(d.parameters(), weights);
            var batch = new SyntheticBatch(
                    new BatchId(site.id(), 3),
                    GeneratorVersion.INITIAL,
                    Collections.nCopies(2, new MaskUse(site.masks().ids().get(0), 0)),
                    FloatTensor.zeros(2, 1, SIZE, SIZE));

            assertThatThrownBy(() -> site.answer(batch))
                    .isInstanceOf(NotFiniteException.class)
                    .hasMessage("The discriminator's loss or gradient is not finite at its step 1 (it began with the"
                            + " gradient of model.5.bias). Nothing was sent or saved, and a restart would repeat it."
                            + " Begin a new run with a lower --discriminator-learning-rate. (ADG-401)");
        }
    }

    private void compare(Map<String, FloatTensor> golden) {
        assertThat(golden.keySet()).hasSizeGreaterThan(40);
        golden.forEach((name, expected) -> {
            FloatTensor own = results.get(name);
            double tolerance = name.startsWith("step1.") ? AFTER_ONE_STEP : AFTER_FIVE_STEPS;
            if (expected.size() == 1) {
                assertThat((double) own.at(0))
                        .as(name)
                        .isCloseTo(expected.at(0), within(tolerance * Math.max(1, Math.abs(expected.at(0)))));
            } else {
                assertThat(distance(own, expected)).as(name).isLessThan(tolerance);
            }
        });
    }

    private void run(List<Path> folders) {
        var networks = new ArrayList<Network>();
        try {
            Network g = new ResnetGenerator(new ResnetSettings(2, 1, 4, 1, 0), 1);
            networks.add(g);
            enlarge(g);
            keep("generator", g, inputs);
            var generator = CentralGenerator.of(RUN, g);
            var log = new MemoryLog(Runnable::run);
            var sites = new TreeMap<SiteId, Site>();
            for (Path folder : folders) {
                Site site = site(folder, 10 + sites.size());
                networks.add(site.network());
                sites.put(site.id(), site);
                keep("site." + site.id(), site.network(), inputs);
                site.masks().all().forEach(log.of(site.id()).masks::add);
                log.of(site.id())
                        .manifests
                        .add(site.masks()
                                .manifest("session", Participation.JOINED, CopyCheckStatus.OFF, Optional.empty()));
            }
            var loop = new GeneratorLoop(
                    generator,
                    sites.keySet(),
                    List.of(),
                    log.generatorEnd(() -> 1),
                    SnapshotSchedule.none(),
                    () -> 0,
                    GeneratorObserver.NONE);
            loop.recover();
            loop.pollOnce();
            for (int step = 1; step <= STEPS; step++) {
                // Drawn again, because the log's batches are rounded to 8 bits and the reference's are not.
                List<BatchId> open = sites.keySet().stream()
                        .flatMap(id -> generator.openOf(id).stream())
                        .toList();
                answer(step, generator.generate(open), sites, log);
                loop.pollOnce();
                assertThat(generator.version().step()).isEqualTo(step);
                if (step == 1 || step == STEPS) {
                    String prefix = "step" + step + ".";
                    keep(prefix + "generator", g, results);
                    sites.forEach((id, site) -> keep(prefix + "site." + id, site.network(), results));
                }
            }
        } finally {
            networks.forEach(Network::close);
        }
    }

    private void answer(int step, List<SyntheticBatch> batches, Map<SiteId, Site> sites, MemoryLog log) {
        assertThat(batches).hasSize(sites.size());
        for (SyntheticBatch batch : batches) {
            Site site = sites.get(batch.id().site());
            String name = "step" + step + ".site." + batch.id().site();
            inputs.put(
                    name + ".mask",
                    DiscriminatorInput.real(RUN, site.masks().samplesOf(batch)).masks());
            inputs.put(name + ".real", site.real(batch.masks()));
            SiteGradient answer = site.answer(batch);
            results.put(
                    name + ".lossD", scalar(answer.report().discriminatorLoss().orElseThrow()));
            results.put(name + ".lossG", scalar(answer.report().adversarialLoss()));
            log.of(site.id()).answers.add(answer);
        }
    }

    private static Site site(Path folder, long seed) {
        SiteId id = new SiteId(folder.getFileName().toString());
        SiteDataset dataset = TinySites.read(folder, SIZE);
        var masks = new SharedMasks(
                id, dataset, MaskSource.OWN, id.slug().getBytes(StandardCharsets.UTF_8), 1, new Seed(3));
        Network d = new PatchDiscriminator(new PatchSettings(3, 4, 1), seed);
        enlarge(d);
        List<TrainingSample> pairs = new ArrayList<>();
        Adam adam = new Adam(d.parameters(), AdamSettings.GAN);
        return new Site(
                id,
                d,
                masks,
                new SiteDiscriminator(RUN, d, adam, masks, step -> pairs, WarmUp.NONE, Optional.empty()),
                pairs);
    }

    /** Tenfold convolutions: with the usual ones, maps this small are all but 0 and norms magnify rounding. */
    private static void enlarge(Network network) {
        Map<String, FloatTensor> weights = StateDictionary.of(network.parameters());
        weights.replaceAll((name, tensor) -> tensor.rank() == 4 ? tensor.times(10) : tensor);
        StateDictionary.assign(network.parameters(), weights);
    }

    private static void keep(String prefix, Network network, Map<String, FloatTensor> target) {
        StateDictionary.of(network.parameters()).forEach((name, tensor) -> target.put(prefix + "." + name, tensor));
    }

    private static FloatTensor scalar(double value) {
        return FloatTensor.of(new float[] {(float) value}, 1);
    }

    private static double distance(FloatTensor own, FloatTensor expected) {
        double miss = 0;
        for (int i = 0; i < expected.size(); i++) {
            miss += Math.pow((double) own.at(i) - expected.at(i), 2);
        }
        return Math.sqrt(miss) / expected.norm();
    }

    private static Map<String, FloatTensor> golden(String name) throws Exception {
        return SafeTensors.read(Path.of(ReferenceStepTest.class
                .getResource("/golden/" + name + ".safetensors")
                .toURI()));
    }

    private record Site(
            SiteId id,
            Network network,
            SharedMasks masks,
            SiteDiscriminator discriminator,
            List<TrainingSample> pairs) {

        /** The reference code takes the real images of the batch's own masks. */
        SiteGradient answer(SyntheticBatch batch) {
            pairs.clear();
            batch.masks().forEach(use -> pairs.add(masks.pair(use)));
            return (SiteGradient) discriminator.answer(batch);
        }

        FloatTensor real(List<MaskUse> uses) {
            List<FloatTensor> images = new ArrayList<>();
            for (MaskUse use : uses) {
                TrainingSample pair = masks.pair(use);
                images.add(pair.image().reshape(1, 1, SIZE, SIZE));
            }
            return FloatTensor.concatRows(images);
        }
    }
}
