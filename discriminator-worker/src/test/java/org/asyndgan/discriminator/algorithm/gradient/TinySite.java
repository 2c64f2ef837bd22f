package org.asyndgan.discriminator.algorithm.gradient;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.secret.KeyedRandom;
import org.asyndgan.fixture.LinearNetwork;
import org.asyndgan.fixture.Momentum;
import org.asyndgan.fixture.TinySites;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.Optimizer;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.runtime.checkpoint.Snapshot;

/** A site of four images of 8 x 8, and batches for it. */
public final class TinySite {

    public static final SiteId MERCY = new SiteId("mercy");
    public static final RunSettings RUN = RunSettings.DEFAULT.with(Map.of(
            "steps",
            10,
            "image.size",
            8,
            "image.symmetry",
            "NONE",
            "discriminator.kind",
            "PATCH",
            "loss",
            "LEAST_SQUARES",
            "discriminator.learningRate",
            0.02));

    public static final KeyedRandom RANDOM = new KeyedRandom(new byte[16]);
    public static final WarmUp WARM_UP = new WarmUp(3, step -> RANDOM.at("distortion", step));

    public final SharedMasks masks;

    public TinySite(Path root) {
        SiteDataset dataset = TinySites.read(TinySites.in(root, "mercy").get(0), 8);
        masks = SharedMasks.of(RUN, dataset, new byte[16]);
    }

    public SiteDiscriminator discriminator(RunSettings run) {
        return discriminator(run, network -> new Momentum(network.parameters()));
    }

    public SiteDiscriminator discriminator(RunSettings run, Function<Network, Optimizer> optimizer) {
        return discriminator(run, masks, optimizer);
    }

    public static SiteDiscriminator discriminator(
            RunSettings run, SharedMasks masks, Function<Network, Optimizer> optimizer) {
        Network network = new LinearNetwork(3, 1, 0.1f, 0.2f, -0.1f).asDiscriminator();
        RealSamples samples = RealSamples.of(run, masks, RANDOM);
        return new SiteDiscriminator(run, network, optimizer.apply(network), masks, samples, WARM_UP);
    }

    /** One grey image, brighter with each step. */
    public SyntheticBatch batch(int step) {
        float[] pixels = new float[64];
        Arrays.fill(pixels, 0.1f * step);
        return batch(new GeneratorVersion(1, step), FloatTensor.adopt(pixels, 1, 1, 8, 8));
    }

    public SyntheticBatch batch(GeneratorVersion version, FloatTensor images) {
        List<MaskUse> uses =
                Collections.nCopies(images.dim(0), new MaskUse(masks.ids().get(0), 0));
        return new SyntheticBatch(new BatchId(MERCY, version.step()), version, uses, images);
    }

    /** A copy of the weights. */
    public static float[] weights(SiteDiscriminator discriminator) {
        return discriminator.snapshot().tensor(Snapshot.WEIGHTS).clone();
    }
}
