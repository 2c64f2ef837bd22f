package org.asyndgan.lab.pretrain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.Grey;
import org.asyndgan.lab.experiment.Experiments;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.nn.diffusion.PretrainedWeights;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PretrainingTest {

    @Test
    void resumesWithTheWeightsOfAnUndisturbedTrainingAndRefusesAnotherSeed(@TempDir Path out) throws IOException {
        Engine.useThreads(1);
        byte[] undisturbed;
        try (var training = new Pretraining(new Seed(1), 4)) {
            training.step();
            training.step();
            training.save(out.resolve("interrupted"));
            training.step();
            training.step();
            undisturbed = training.finish().toBytes();
        }

        assertThat(pretrain(out, 1)).isZero();
        assertThat(out.resolve(PretrainedWeights.FILE)).hasBinaryContent(undisturbed);

        Files.delete(out.resolve(PretrainedWeights.FILE));
        Files.delete(out.resolve("checkpoint.safetensors"));
        Files.move(out.resolve("interrupted"), out.resolve("checkpoint.safetensors"));
        assertThat(pretrain(out, 2)).isNotZero();
        assertThat(pretrain(out, 1)).isZero();
        assertThat(out.resolve(PretrainedWeights.FILE)).hasBinaryContent(undisturbed);
    }

    private static int pretrain(Path out, int seed) {
        return Experiments.commandLine().execute("pretrain", "--steps=4", "--seed=" + seed, "--out=" + out);
    }

    @Test
    void drawsEveryKindOfInputThatASiteCanHave() {
        List<DrawnImage> drawn = IntStream.range(0, 60)
                .mapToObj(seed -> new DrawnImage(new SplittableRandom(seed), 3))
                .toList();

        assertThat(drawn)
                .allMatch(one -> one.image().isFinite() && one.context().isFinite());
        assertThat(drawn).extracting(one -> Grey.isGrey(one.image(), 0)).contains(true, false);
        assertThat(drawn).extracting(one -> one.context().norm() > 0).contains(true, false);
        assertThat(drawn).extracting(one -> one.means().hasBodies()).contains(true, false);
        assertThat(drawn).anyMatch(one -> one.means().isOutsideConstant());
        for (int k = 0; k < drawn.get(0).mask().classes(); k++) {
            int index = k;
            assertThat(drawn).as("class %d", k).anyMatch(one -> one.mask().histogram()[index] > 0);
        }
    }
}
