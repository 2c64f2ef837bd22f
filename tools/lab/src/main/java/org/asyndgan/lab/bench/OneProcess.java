package org.asyndgan.lab.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.asyndgan.base.FolderTree;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.lab.experiment.InProcessTraining;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.RunSettings;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Runs the generator and the discriminators on one thread, with method calls instead of messages. */
@State(Scope.Benchmark)
public class OneProcess {

    private InProcessTraining training;
    private int sites;
    private long step;
    private int folded;

    @Setup
    public void open(PipelineBenchmark chosen) throws IOException {
        Engine.useThreads(1);
        sites = chosen.sites;
        RunSettings run = chosen.run(FoldMode.SYNC);
        Path folder = Files.createTempDirectory("asyndgan-bench");
        chosen.writeSites(folder);
        try (Stream<Path> folders = Files.list(folder)) {
            List<SiteDataset> datasets = folders.sorted()
                    .map(site -> SiteDataset.load(SiteFolder.open(site), run.classTable(), run.dataset()))
                    .toList();
            training = new InProcessTraining(run, datasets);
        } finally {
            FolderTree.remove(folder);
        }
    }

    /** Trains until one more gradient has been folded. A step folds one gradient per site. */
    void fold() {
        if (folded == 0) {
            training.runTo(++step);
            folded = sites;
        }
        folded--;
    }
}
