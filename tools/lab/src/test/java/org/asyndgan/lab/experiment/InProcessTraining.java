package org.asyndgan.lab.experiment;

import java.util.List;
import org.asyndgan.cli.run.InProcessRun;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.generator.algorithm.folding.GeneratorObserver;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.RunSettings;

/**
 * Trains a GAN in one process, with the same generator and discriminator code as a run over Kafka.
 *
 * <p>With one site it is an ordinary conditional GAN. Deterministic. Not thread-safe.
 */
public final class InProcessTraining implements AutoCloseable {

    private final RunSettings run;
    private final Network generator;
    private final List<LocalSite> sites;
    private final CentralGenerator central;
    private final InProcessRun loops;

    /** Creates an instance that trains the run's networks. */
    public InProcessTraining(RunSettings run, List<SiteDataset> data) {
        this(
                run,
                CentralGenerator.network(run),
                data.stream().map(site -> LocalSite.of(run, site)).toList());
    }

    /** Takes ownership of the generator and the sites, which are closed with this object. */
    public InProcessTraining(RunSettings run, Network generator, List<LocalSite> sites) {
        this.run = run;
        this.generator = generator;
        this.sites = sites;

        this.central = CentralGenerator.of(run, generator);
        this.loops = new InProcessRun(central, sites, GeneratorObserver.NONE);
    }

    public void runTo(long step) {
        loops.runTo(step);
    }

    /** Trains to the last step and returns the synthetic samples, quantised to 8 bits. */
    public List<TrainingSample> finish() {
        runTo(run.steps());
        return loops.publishSamples().stream()
                .map(sample -> sample.toTrainingSample().inEightBits())
                .toList();
    }

    @Override
    public void close() {
        central.close();
        generator.close();
        sites.forEach(LocalSite::close);
    }
}
