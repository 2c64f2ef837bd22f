package org.asyndgan.segmentation.algorithm;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.nn.device.DeviceSample;
import org.asyndgan.protocol.RunSettings;

/** The endless sequence of patches that a U-Net is trained on. Each is a pure function of its position. Thread-safe. */
final class TrainingSequence {

    /** The part of the training after which only real samples are used. A constant mix cost sites Dice on their own patients. */
    private static final double PRETRAINING = 0.5;

    /** The share of synthetic samples that remains if only they show a class, which the U-Net would otherwise forget. */
    private static final double REHEARSAL = 0.5;

    private final RunSettings run;
    private final Pool synthetic;
    private final Pool real;
    private final SampleAugmentation augmentation;
    private final Seed seed;

    /** One list may be empty. They are not copied, and are read from several threads. */
    TrainingSequence(RunSettings run, List<TrainingSample> synthetic, List<TrainingSample> real) {
        this.run = run;
        this.synthetic = new Pool(synthetic);
        this.real = new Pool(real);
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
        TrainingSample sample = (isReal(position) ? real : synthetic).sample(position, random);
        if (hasPatches()) {
            sample = sample.cropped(
                    Crop.around(sample.labels(), position % 3 == 0 ? 1 : 0, run.uNetPatchSize(), random));
        }
        Dihedral symmetry = run.image().symmetry().sample(random);
        return sample.transformed(symmetry::of, symmetry::of);
    }

    private boolean hasPatches() {
        return run.uNetPatchSize() < run.image().size();
    }

    private boolean isReal(long position) {
        if (synthetic.samples.isEmpty() || real.samples.isEmpty()) {
            return synthetic.samples.isEmpty();
        }
        double progress = (double) position
                / run.segmentation().batchSize()
                / run.segmentation().steps();
        double minShare = real.classes.containsAll(synthetic.classes) ? 0 : REHEARSAL;
        double syntheticShare = Math.max(minShare, 1 - progress / PRETRAINING);
        return seed.at("source").at(position).random().nextDouble() >= syntheticShare;
    }

    /** Samples that are reshuffled in each epoch. */
    private final class Pool {
        private final List<TrainingSample> samples;
        private final int[] withForeground;
        private final Set<Integer> classes = new HashSet<>();
        private long epoch = -1;
        private int[] order = {};

        Pool(List<TrainingSample> samples) {
            this.samples = samples;
            IntStream.Builder foreground = IntStream.builder();
            for (int i = 0; i < samples.size(); i++) {
                TrainingSample sample = samples.get(i);
                int[] pixels = sample.labels().histogram();
                IntStream.range(0, pixels.length).filter(k -> pixels[k] > 0).forEach(classes::add);
                if (sample.hasForeground()) {
                    foreground.add(i);
                }
            }
            this.withForeground = foreground.build().toArray();
        }

        TrainingSample sample(long position, SplittableRandom random) {
            // As in nnU-Net, a third of the samples show foreground, however rare it is.
            if (position % 3 == 0
                    && withForeground.length > 0
                    && (hasPatches() || 3L * withForeground.length < samples.size())) {
                return samples.get(withForeground[random.nextInt(withForeground.length)]);
            }
            return samples.get(shuffled(position));
        }

        private synchronized int shuffled(long position) {
            if (position / samples.size() != epoch) {
                epoch = position / samples.size();
                order = seed.at("order").at(epoch).permutation(samples.size());
            }
            return order[(int) (position % samples.size())];
        }
    }

    /** A patch, and the host of each class that is not annotated in it. */
    record DevicePatch(DeviceSample sample, Map<Integer, Integer> hosts) {}
}
