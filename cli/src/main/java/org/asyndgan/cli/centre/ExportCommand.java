package org.asyndgan.cli.centre;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.Seed;
import org.asyndgan.discriminator.algorithm.SiteState;
import org.asyndgan.generator.algorithm.dataset.GeneratorFile;
import org.asyndgan.generator.algorithm.folding.GeneratorSnapshot;
import org.asyndgan.generator.algorithm.image.CaseRenderer;
import org.asyndgan.generator.algorithm.image.SiteCode;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.runtime.checkpoint.Snapshot;
import org.asyndgan.runtime.checkpoint.SnapshotFile;
import org.asyndgan.runtime.checkpoint.SnapshotFolder;
import org.asyndgan.segmentation.worker.SegmentationTrainer;
import org.asyndgan.unet.ModelFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code asyndgan export}: exports a worker's trained weights for use in PyTorch. */
@Command(
        name = "export",
        description = {
            "Writes the weights of a generator, a site's discriminator or a segmentation network as safetensors.",
            "A generator's weights are the moving average that generates the data set.",
            "It uses PyTorch's layouts, and for the paper's networks the names of the reference implementation."
        },
        footer = "  ./asyndgan export --state state/nuclei/generator --out generator.safetensors")
public final class ExportCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--state",
            required = true,
            paramLabel = "DIR",
            description = "A worker's state folder, such as state/RUN/generator. The latest snapshot is exported.")
    private Path state;

    @Option(names = "--out", required = true, paramLabel = "FILE", description = "File to write.")
    private Path out;

    @Option(names = "--overwrite", description = "Replaces an existing file.")
    private boolean overwrite;

    @Override
    public void run() {
        if (Files.exists(out) && !overwrite) {
            throw new CodedException(
                    ErrorCode.RESULT_UNUSABLE,
                    out + " already exists. Choose another file with --out, or add --overwrite to replace it.");
        }
        Path uNet = state.resolve(ModelFiles.NETWORK);
        try {
            if (Files.exists(uNet)) {
                NetworkFile network = read(uNet);
                network.writeTo(out);
                spec.commandLine().getOut().println("Wrote " + ModelFiles.describe(network) + " to " + out + ".");
                return;
            }
            SnapshotFile snapshot = latestSnapshot();
            if (snapshot.identity().role().equals("generator")) {
                exportGenerator(snapshot);
            } else {
                exportDiscriminator(snapshot);
            }
        } catch (IOException e) {
            throw new CodedException(
                    ErrorCode.RESULT_UNUSABLE,
                    out + " could not be written (" + FileErrors.reason(e) + "). Choose another --out.",
                    e);
        }
    }

    private static NetworkFile read(Path uNet) {
        try {
            return NetworkFile.read(uNet);
        } catch (IOException e) {
            throw new CodedException(
                    ErrorCode.WEIGHTS_INVALID,
                    "The weights " + uNet + " cannot be used (" + FileErrors.reason(e)
                            + "). Start the trainer again, which writes them anew.",
                    e);
        }
    }

    private SnapshotFile latestSnapshot() {
        return SnapshotFolder.latestIn(state, spec.commandLine().getErr()::println)
                .filter(file -> !file.identity().role().equals(SegmentationTrainer.NAME))
                .orElseThrow(() -> new CodedException(
                        ErrorCode.NOTHING_TO_EXPORT,
                        state + " contains no generator or site snapshot and no trained U-Net. Pass the state folder"
                                + " of a worker that has trained, such as state/RUN/generator."));
    }

    private void exportGenerator(SnapshotFile file) throws IOException {
        RunSettings run = file.identity().run();
        GeneratorSnapshot snapshot = new GeneratorSnapshot(file);
        Map<String, String> metadata = new TreeMap<>(Map.of("step", Long.toString(snapshot.step())));
        // The generator's input includes the code of the site whose images it imitates.
        SiteCode codes = new SiteCode(new Seed(run.seed()), run.generator().siteCode());
        snapshot.sites().forEach(site -> metadata.put("site-code." + site.slug(), Arrays.toString(codes.of(site))));
        try (CaseRenderer networks = snapshot.open()) {
            networks.weights(metadata).writeTo(out);
            report("generator", snapshot.step(), networks.network());
            if (networks.draft().isPresent()) {
                spec.commandLine()
                        .getOut()
                        .println(
                                "The file has the refiner and the draft network. `generate` also needs the sites' styles, which are in the finished run's "
                                        + GeneratorFile.NAME + ".");
            }
        }
    }

    private void exportDiscriminator(SnapshotFile file) throws IOException {
        RunSettings run = file.identity().run();
        Snapshot<SiteState> snapshot = file.read(SiteState.class);
        long step = snapshot.state().discriminator().steps();
        try (Network network = new RunNetworks(run).discriminator().open(0)) {
            network.parameters().assign(snapshot.tensor(Snapshot.WEIGHTS));
            NetworkFile.of("discriminator", run, network.parameters(), Map.of("step", Long.toString(step)))
                    .writeTo(out);
            report("discriminator", step, network);
        }
    }

    private void report(String name, long step, Network network) {
        long count = network.parameters().count();
        spec.commandLine()
                .getOut()
                .println("Wrote the " + name + " of step " + step + " (" + count + " parameters) to " + out + ".");
    }
}
