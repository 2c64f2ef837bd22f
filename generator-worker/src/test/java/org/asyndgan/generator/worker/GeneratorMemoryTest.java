package org.asyndgan.generator.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.IntStream;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.generator.algorithm.folding.GeneratorMemory;
import org.asyndgan.nn.backend.MemoryEstimate;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Test;

class GeneratorMemoryTest {

    private static final RunSettings ASYNC = RunSettings.DEFAULT.with(Map.of("mode", "async", "image.size", 256));
    private static final RunSettings SYNC = ASYNC.with("mode", "sync");

    @Test
    void countsTheIndexOfAsManyMasksAsEachSiteMayShare() {
        // 200,000 masks, with three ints and room for four longs each.
        RunSettings paper = SYNC.with("generator.kind", "DIRECT");
        assertThat(heap(paper, 100) - heap(paper, 1)).isEqualTo(99L * 200_000 * 44);
    }

    @Test
    void countsTheBufferOfTheDraft() {
        long index = 200_000 * 44;
        long image = 64 * 64 * Float.BYTES;

        // A site adds 80 samples of three images, three maps of context and a mask.
        assertThat(heap(SYNC, 2) - heap(SYNC, 1)).isEqualTo(index + 80 * (6 * image + 64 * 64));
    }

    @Test
    void countsNoMoreEarlierWeightsThanTheStalenessLimitKeeps() {
        try (Network network = CentralGenerator.network(ASYNC)) {
            assertThat(heap(ASYNC.with("maxStaleness", 7), 100) - heap(SYNC, 100))
                    .isEqualTo(7L * Float.BYTES * network.parameters().count());
        }
    }

    /** The figures of docs/deploy.md. The heap is 40 % of the container: 1,638 MiB. */
    @Test
    void fiftySitesAt256PixelsFitAContainerOf4GiB() {
        MemoryEstimate estimate = GeneratorMemory.ofTraining(ASYNC, 50);
        System.out.println("50 sites, 256 x 256: " + estimate);

        assertThat(estimate.heapBytes()).isLessThan(1400L << 20);
        assertThat(estimate.nativeBytes()).isLessThan(1L << 30);
    }

    /** Each class has 17 input channels. */
    @Test
    void fifteenClassesWithALongSiteCodeFitAContainerOf3GiB() {
        RunSettings run = ASYNC.with(Map.of(
                "image.size", 64, "image.labels", IntStream.range(0, 15).boxed().toList()));

        assertThat(heap(run.with("generator.siteCode", 16), 4)).isLessThan(1100L << 20);
    }

    private static long heap(RunSettings run, int sites) {
        return GeneratorMemory.ofTraining(run, sites).heapBytes();
    }
}
