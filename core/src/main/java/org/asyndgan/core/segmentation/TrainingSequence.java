package org.asyndgan.core.segmentation;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.asyndgan.base.Seed;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.nn.device.DeviceSample;

/** The endless sequence of patches that a U-Net is trained on. Each is a pure function of its position. Thread-safe. */
final class TrainingSequence {

    private final RunSettings run;
    private final List<TrainingSample> samples;
    private final int[] withForeground;
    private final SampleAugmentation augmentation;
    private final Seed seed;
    private long epoch = -1;
    private int[] order = {};

    /** The list is not copied, and is read from several threads. */
    TrainingSequence(RunSettings run, List<TrainingSample> samples) {
        this.run = run;
        this.samples = samples;
        this.withForeground = IntStream.range(0, samples.size())
                .filter(i -> samples.get(i).hasForeground())
                .toArray();
        this.augmentation = SampleAugmentation.parse(run.segmentation().augmentation());
        this.seed = new Seed(run.seed()).at("segmentation");
    }

    TrainingSample augmented(long position) {
        SplittableRandom random = seed.at("augment").at(position).random();
        return augmentation.of(patch(position, random), random);
    }

    DevicePatch forDevice(long position) {
        SplittableRandom random = seed.at("augment").at(position).random();
        TrainingSample patch = patch(position, random);
        return new DevicePatch(
                augmentation.forDevice(patch, random), patch.unlabelled().hosts());
    }

    private TrainingSample patch(long position, SplittableRandom random) {
        int index = shuffled(position);
        // As in nnU-Net, a third of the samples show foreground, however rare it is.
        boolean hasPatches = run.uNetPatchSize() < run.image().size();
        if (position % 3 == 0
                && withForeground.length > 0
                && (hasPatches || 3L * withForeground.length < samples.size())) {
            index = withForeground[random.nextInt(withForeground.length)];
        }
        TrainingSample sample = samples.get(index);
        if (hasPatches) {
            sample = sample.cropped(
                    Crop.around(sample.labels(), position % 3 == 0 ? 1 : 0, run.uNetPatchSize(), random));
        }
        Dihedral symmetry = run.image().symmetry().sample(random);
        return sample.transformed(symmetry::of, symmetry::of);
    }

    private synchronized int shuffled(long position) {
        if (position / samples.size() != epoch) {
            epoch = position / samples.size();
            order = seed.at("order").at(epoch).permutation(samples.size());
        }
        return order[(int) (position % samples.size())];
    }

    /** A patch, and the host of each class that is not annotated in it. */
    record DevicePatch(DeviceSample sample, Map<Integer, Integer> hosts) {}
}
