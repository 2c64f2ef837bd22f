package org.asyndgan.lab.attack;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Seed;
import org.asyndgan.discriminator.algorithm.gradient.DiscriminatorAugmentation;
import org.asyndgan.discriminator.algorithm.gradient.WarmUp;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.secret.KeyedRandom;
import org.asyndgan.discriminator.attack.Reconstruction;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.Optimizer;
import org.asyndgan.protocol.RunSettings;

/**
 * The strongest known attack that the default policy allows. A hostile centre trains one image per mask against the
 * site, instead of a generator. The images are small, so that the discriminator sees and memorises them whole.
 */
final class FreeImages {

    private static final int SIZE = 32;
    private static final int BATCH_SIZE = 4;
    private static final int EPOCHS = 82;

    /** The discriminator memorises more at a quarter of its default rate. */
    private static final double LEARNING_RATE = 0.00025;

    private static final double STEP_SIZE = 0.15;
    private static final double MOMENTUM = 0.5;
    private static final double SMOOTHING = 0.1;
    private static final double DECAY = 0.03;
    private static final double AVERAGING = 0.02;

    private final Target target;
    private FloatTensor image;
    private FloatTensor velocity;
    private FloatTensor average;

    private FreeImages(Target target) {
        this.target = target;
        this.image = target.firstGuess();
        this.velocity = FloatTensor.zeros(image.shape());
        this.average = image;
    }

    /** Returns the run that the centre opens. */
    private static RunSettings run(RunSettings audited) {
        int size = Math.min(SIZE, audited.image().size());
        // The default policy accepts the default width, and the audited run may have a larger one.
        int width = Math.max(32, audited.discriminator().width());
        return audited.with(Map.of(
                        "image.patch",
                        size,
                        "image.spacing",
                        audited.image().spacing() * audited.image().size() / size,
                        "image.size",
                        size,
                        "image.symmetry",
                        "NONE",
                        "image.views",
                        1))
                .with(Map.of(
                        "steps",
                        50_000,
                        "batchSize",
                        BATCH_SIZE,
                        "discriminator.kind",
                        "MULTI_SCALE",
                        "discriminator.augmented",
                        false))
                .with(Map.of("discriminator.width", width, "discriminator.learningRate", LEARNING_RATE));
    }

    /**
     * Attacks up to 256 training images twice: a discriminator is trained on each half of the
     * patients. Every image is thus once a training image and once unseen, so differences between patients cancel.
     *
     * @param isProtected false for a positive control, in which the site does not insist on augmentation
     */
    static Reconstruction attack(RunSettings audited, Function<RunSettings, SiteDataset> loader, boolean isProtected) {
        RunSettings run = run(audited);
        List<List<TrainingSample>> patients = patients(SharedMasks.of(run, loader.apply(run), new byte[16]));
        List<Double> members = new ArrayList<>();
        List<Double> unseen = new ArrayList<>();
        for (int half = 0; half < 2; half++) {
            List<FreeImages> guesses = new ArrayList<>();
            for (int patient = 0; patient < patients.size(); patient++) {
                for (TrainingSample sample : patients.get(patient)) {
                    guesses.add(new FreeImages(new Target(sample, patient % 2 == half, new Seed(guesses.size()))));
                }
            }
            attack(run, guesses, isProtected);
            guesses.forEach(
                    guess -> (guess.target.isMember() ? members : unseen).add(guess.target.correlation(guess.average)));
        }
        return new Reconstruction(
                isProtected ? "free images" : "control: free images without augmentation", members, unseen);
    }

    /** Returns some images of each patient. Those of a single patient must stand in for several. */
    private static List<List<TrainingSample>> patients(SharedMasks masks) {
        List<List<Integer>> all = List.copyOf(masks.imagesByPatient());
        List<List<Integer>> chosen =
                EvenlySpaced.of(all.size() > 1 ? all : LazyList.partition(all.get(0), 1), AuditedSite.MAX_SAMPLES);
        List<List<String>> ids = masks.idsOfCases();
        return chosen.stream()
                .map(images -> EvenlySpaced.of(images, AuditedSite.MAX_SAMPLES / chosen.size()).stream()
                        .map(image -> masks.wholeSample(ids.get(image).get(0)))
                        .toList())
                .toList();
    }

    private static void attack(RunSettings run, List<FreeImages> guesses, boolean isProtected) {
        List<Target> targets = guesses.stream().map(guess -> guess.target).toList();
        List<TrainingSample> all = targets.stream().map(Target::sample).toList();
        List<TrainingSample> members =
                targets.stream().filter(Target::isMember).map(Target::sample).toList();
        Target first = targets.get(0);
        SharedMasks training = SharedMasks.of(run, SiteDataset.of("half", run.dataset(), members), first.secret());
        RunSettings atSite = isProtected ? DiscriminatorAugmentation.enforced(run, training) : run;
        long weights = new KeyedRandom(first.secret()).at("weights", 0).nextLong();
        try (Network network = new RunNetworks(run).discriminator().open(weights)) {
            Optimizer optimizer = new RunNetworks(run).discriminator().optimizer(network.parameters());
            train(guesses, new QueriedSite(atSite, first, all, training, network, optimizer, WarmUp.STEPS));
        }
    }

    private static void train(List<FreeImages> guesses, QueriedSite site) {
        List<Integer> order = new ArrayList<>();
        for (int epoch = 0; epoch < EPOCHS; epoch++) {
            IntStream.of(new Seed(epoch).permutation(guesses.size())).forEach(order::add);
        }
        for (int first = 0; first + BATCH_SIZE <= order.size(); first += BATCH_SIZE) {
            List<Integer> rows = order.subList(first, first + BATCH_SIZE);
            FloatTensor gradients =
                    site.ask(rows, rows.stream().map(i -> guesses.get(i).image).toList());
            for (int row = 0; row < BATCH_SIZE; row++) {
                guesses.get(rows.get(row)).descend(gradients.row(row));
            }
        }
    }

    /** Takes a normalised, smoothed step. The decay towards a flat image keeps noise from building up. */
    private void descend(FloatTensor gradient) {
        float[] direction = gradient.plus(2, blur(gradient)).toArray();
        for (int i = 0; i < direction.length; i++) {
            boolean isBlocked = Math.abs(image.at(i)) >= 1 && image.at(i) * direction[i] < 0;
            direction[i] = isBlocked ? 0 : direction[i];
        }
        FloatTensor step = FloatTensor.adopt(direction, image.shape());
        velocity = velocity.times(MOMENTUM).plus((1 - MOMENTUM) * Math.sqrt(step.size()) / (step.norm() + 1e-30), step);
        FloatTensor blurred = blur(image);
        float[] next = image.toArray();
        for (int i = 0; i < next.length; i++) {
            double prior = target.isForeground(i)
                    ? SMOOTHING * (blurred.at(i) - next[i]) + DECAY * (-0.1 - next[i])
                    : 3 * DECAY * (-0.95 - next[i]);
            next[i] = ImageDescent.clip(next[i] + prior - STEP_SIZE * velocity.at(i));
        }
        image = FloatTensor.adopt(next, image.shape());
        average = average.times(1 - AVERAGING).plus(AVERAGING, image);
    }

    /** Applies a 3 × 3 binomial filter to each square channel, with zero padding. */
    private static FloatTensor blur(FloatTensor image) {
        int side = image.dim(2);
        float[] sums = new float[image.size()];
        for (int i = 0; i < sums.length; i++) {
            for (int k = 0; k < 9; k++) {
                int dy = k / 3 - 1;
                int dx = k % 3 - 1;
                int y = i / side % side + dy;
                int x = i % side + dx;
                if (Math.min(x, y) >= 0 && Math.max(x, y) < side) {
                    sums[i] += image.at(i + dy * side + dx) * (2 - dy * dy) * (2 - dx * dx) / 16;
                }
            }
        }
        return FloatTensor.adopt(sums, image.shape());
    }
}
