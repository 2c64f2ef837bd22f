package org.asyndgan.nn.network;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.method.GeneratorKind;
import org.asyndgan.nn.architecture.Architectures;
import org.asyndgan.nn.backend.StoredVector;

/**
 * Trains a small generator on alternating batch sizes, keeps the weights of its last steps and their average as a run
 * does, and prints its resident memory, in KiB.
 */
public final class SteadyRun {

    private static final int VERSIONS = 4;

    private SteadyRun() {}

    /** Takes the number of steps before the first measurement, and of those between the two. */
    public static void main(String[] arguments) throws IOException {
        int warmUp = Integer.parseInt(arguments[0]);
        int steps = Integer.parseInt(arguments[1]);
        try (var network =
                Architectures.of(GeneratorKind.TRANSPOSED, 1, 0, 1, 8, 1, 0.5).open(1)) {
            var adam = new Adam(network.parameters(), AdamSettings.GAN);
            train(network, adam, warmUp);
            long before = residentKib();
            train(network, adam, steps);
            System.out.println(before + " " + residentKib());
        }
    }

    private static void train(Network network, Adam adam, int steps) {
        Parameters parameters = network.parameters();
        Deque<StoredVector> versions = new ArrayDeque<>(List.of(parameters.stored()));
        StoredVector average = parameters.stored();
        for (int step = 0; step < steps; step++) {
            parameters.assign(versions.getFirst());
            FloatTensor images = network.forward(FloatTensor.zeros(1 + step % 2, 1, 16, 16), new long[1 + step % 2]);
            network.accumulateGradients(images);
            parameters.assign(versions.getLast());
            adam.step(1e-4);
            parameters.zeroGradients();
            versions.add(parameters.stored());
            average.updateAverage(versions.getLast(), 0.99);
            if (versions.getLast().checksum() == 0 || !average.isFinite()) {
                throw new IllegalStateException("Its weights are nothing any more");
            }
            if (versions.size() > VERSIONS) {
                versions.remove().close();
            }
        }
        versions.forEach(StoredVector::close);
        average.close();
    }

    private static long residentKib() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/status")).stream()
                .filter(line -> line.startsWith("VmRSS:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .findFirst()
                .orElseThrow();
    }
}
