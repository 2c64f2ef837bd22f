package org.asyndgan.unet;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Parallel;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.Box;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.Frame;
import org.asyndgan.imaging.image.PackedLabels;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.device.DeviceSample;
import org.asyndgan.protocol.RunSettings;

/**
 * The endless sequence of patches that a U-Net is trained on. Each is a pure function of its position. Thread-safe.
 *
 * <p>A patch is a whole sample, or its {@link BodyWindow}. As in nnU-Net's data loader, a third of them show foreground, class
 * first: a class is sampled uniformly, and then a sample that has it. A rare lesion is thus sampled as often as a common
 * organ. The other samples are reshuffled in each epoch. A patch is converted to the {@link UNetInput} before it is augmented.
 */
final class TrainingSequence {

    private static final int FOREGROUND_EVERY = 3;

    /** The number of samples whose bodies decide the side of the patches. */
    private static final int MEASURED_BODIES = 200;

    private static final int SAMPLES_PER_TASK = 64;

    private final RunSettings run;
    private final List<TrainingSample> samples;
    private final SampleAugmentation augmentation;
    private final Seed seed;

    /** For each foreground class that occurs, the indices of the samples that have it. */
    private final Map<Integer, List<Integer>> samplesByClass = new TreeMap<>();

    private final List<Integer> classes;
    private final int side;

    private long epoch = -1;
    private int[] order = {};

    /** Reads every sample once. The list must not be empty; it is not copied, and is read from several threads. */
    TrainingSequence(RunSettings run, List<TrainingSample> samples) {
        this.run = run;
        this.samples = samples;
        this.augmentation = SampleAugmentation.parse(run.segmentation().augmentation());
        this.seed = new Seed(run.seed()).at("segmentation");
        Parallel.forEach(
                "groups of samples indexed",
                LazyList.partition(LazyList.indices(samples.size()), SAMPLES_PER_TASK),
                Parallel.cores(),
                group -> group.stream()
                        .map(i -> PackedLabels.of(samples.get(i).labels()).foregroundClasses())
                        .toList(),
                (group, found) -> IntStream.range(0, group.size())
                        .forEach(i -> found.get(i).stream()
                                .forEach(k -> samplesByClass
                                        .computeIfAbsent(k, first -> new ArrayList<>())
                                        .add(group.get(i)))));
        this.classes = List.copyOf(samplesByClass.keySet());
        this.side = BodyWindow.side(
                run,
                EvenlySpaced.of(samples, MEASURED_BODIES).stream()
                        .flatMap(sample -> BodyWindow.bodyIn(run, sample.image()).stream())
                        .toList());
    }

    /** The foreground classes that occur in the samples. */
    List<Integer> classes() {
        return classes;
    }

    TrainingSample augmented(long position, UNetInput input) {
        SplittableRandom random = seed.at("augment").at(position).random();
        return augmentation.withNoiseTimes(input.noiseScale()).of(patch(position, input, random), run.isRgb(), random);
    }

    DevicePatch forDevice(long position, UNetInput input) {
        SplittableRandom random = seed.at("augment").at(position).random();
        TrainingSample patch = patch(position, input, random);
        return new DevicePatch(
                augmentation.withNoiseTimes(input.noiseScale()).forDevice(patch, run.isRgb(), random),
                patch.unlabelled().hosts());
    }

    private TrainingSample patch(long position, UNetInput input, SplittableRandom random) {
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
        Frame frame = new RunNetworks(run).uNetFrame();
        TrainingSample padded = patch.transformed(symmetry::of, symmetry::of).transformed(frame::around, frame::around);
        Box whole = BodyWindow.whole(padded.image());
        Box window = BodyWindow.bodyIn(run, padded.image()).orElse(whole).resized(side, side, whole);
        TrainingSample cropped = window.equals(whole) ? padded : padded.transformed(window::of, window::of);
        return cropped.withImage(input.of(cropped.image()));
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
