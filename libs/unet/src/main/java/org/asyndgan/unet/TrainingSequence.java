package org.asyndgan.unet;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.Frame;
import org.asyndgan.nn.device.DeviceSample;
import org.asyndgan.nn.kernel.ParallelFor;
import org.asyndgan.protocol.RunSettings;

/**
 * The endless sequence of patches that a U-Net is trained on. Each is a pure function of its position. Thread-safe.
 *
 * <p>A patch is a whole sample, padded for the U-Net. As in nnU-Net's data loader, a third of them show foreground, class
 * first: a class is sampled uniformly, and then a sample that has it. A rare lesion is thus sampled as often as a common
 * organ. The other samples are reshuffled in each epoch.
 */
final class TrainingSequence {

    private static final int FOREGROUND_EVERY = 3;

    private final RunSettings run;
    private final List<TrainingSample> samples;
    private final SampleAugmentation augmentation;
    private final Seed seed;

    /** For each foreground class that occurs, the indices of the samples that have it. */
    private final Map<Integer, List<Integer>> samplesByClass = new TreeMap<>();

    private final List<Integer> classes;
    private long epoch = -1;
    private int[] order = {};

    /** Reads every sample once. The list must not be empty; it is not copied, and is read from several threads. */
    TrainingSequence(RunSettings run, List<TrainingSample> samples) {
        this.run = run;
        this.samples = samples;
        this.augmentation = SampleAugmentation.parse(run.segmentation().augmentation());
        this.seed = new Seed(run.seed()).at("segmentation");
        int[][] histograms = new int[samples.size()][];
        ParallelFor.share(samples.size(), (long) samples.size() * run.bytesPerSample(), (from, to) -> {
            for (int i = from; i < to; i++) {
                histograms[i] = samples.get(i).labels().histogram();
            }
        });
        for (int i = 0; i < samples.size(); i++) {
            int[] pixels = histograms[i];
            for (int k = 1; k < pixels.length; k++) {
                if (pixels[k] > 0) {
                    samplesByClass
                            .computeIfAbsent(k, first -> new ArrayList<>())
                            .add(i);
                }
            }
        }
        this.classes = List.copyOf(samplesByClass.keySet());
    }

    /** The foreground classes that occur in the samples. */
    List<Integer> classes() {
        return classes;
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
        TrainingSample patch;
        if (classes.isEmpty()) {
            patch = samples.get(shuffled(position));
        } else if (position % FOREGROUND_EVERY == 0) {
            int chosen = classes.get(random.nextInt(classes.size()));
            List<Integer> showing = samplesByClass.get(chosen);
            patch = samples.get(showing.get(random.nextInt(showing.size())));
        } else {
            // Foreground patches take no place in an epoch, so that it skips no sample.
            patch = samples.get(shuffled(position - position / FOREGROUND_EVERY - 1));
        }
        Dihedral symmetry = run.image().symmetry().sample(random);
        Frame frame = run.uNetFrame();
        return patch.transformed(symmetry::of, symmetry::of).transformed(frame::around, frame::around);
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
