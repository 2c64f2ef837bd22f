package org.asyndgan.discriminator.algorithm.denoiser;

import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.nn.architecture.UNet;
import org.asyndgan.nn.diffusion.Diffusion;
import org.asyndgan.nn.diffusion.NoiseSchedule;
import org.asyndgan.nn.loss.DiceCeLoss;
import org.asyndgan.nn.loss.MarginalLoss;
import org.asyndgan.nn.network.LearningRate;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.Optimizer;
import org.asyndgan.protocol.RunSettings;

/**
 * Measures whether a denoiser's images show their masks, as the site's real images do.
 *
 * <p>A small U-Net learns from the real images of the first half of the patients. It then segments slices of the second half,
 * and images that are generated for the same masks. The real slices are the reference, so a hard task does not fail the
 * check. If the U-Net finds little in them either, only the length of the training decides.
 *
 * @param real the mean Dice on the real slices, in [0, 1]
 * @param generated the mean Dice on the generated ones
 * @param margin by how much the Dice of a generated slice exceeds {@link #MIN_RATIO} times that of the real one
 */
public record StyleCheck(double real, double generated, Mean margin) {

    public static final double MIN_RATIO = 0.8;

    /** Below this Dice on real slices, the U-Net cannot tell good images from bad ones. */
    private static final double MIN_REAL_DICE = 0.2;

    /** After fewer steps, a pre-trained denoiser follows the mask but often does not know the site, so it fails where the measurement leaves doubt. */
    private static final long MIN_TRUSTED_STEPS = 50;

    /** The start is public, so the change of a few steps might be inverted into the images from which it came. */
    private static final long MIN_STEPS = 12;

    private static final int SLICES = 40;
    private static final int STEPS = 120;
    private static final int WIDTH = 12;
    private static final int DEPTH = 2;
    private static final LearningRate RATE = new LearningRate(0.005, 0.5);

    static StyleCheck of(DenoiserPlan plan, PatientSplit split, DenoiserData data, SliceDenoiser denoiser) {
        RunSettings run = plan.run();
        var random = new SplittableRandom(plan.seed("style", 0));
        List<DraftSlice> targets =
                ReconstructionAttack.targets(
                                SliceKind.LABELLED,
                                data.slices(),
                                split.halves().get(1),
                                SLICES)
                        .stream()
                        .flatMap(List::stream)
                        .filter(slice ->
                                DenoiserData.hasLabel(run, slice.sample().labels()))
                        // Without annotated surroundings, the outline of the known pixels would give the mask away.
                        .filter(slice -> knownClasses(slice.sample())
                                .anyMatch(k -> k != DiceCeLoss.IGNORED
                                        && k < run.classLayout().firstLabelled()))
                        .toList();
        List<FloatTensor> images = denoiser.generate(
                targets, NoiseSchedule.DEFAULT, run.draft().guidanceRule(), shape -> Diffusion.noise(random, shape));
        var architecture = new UNet(run.channels(), run.classes(), WIDTH, DEPTH, /* outerLevels= */ 1);
        try (Network uNet = architecture.open(random.nextLong())) {
            train(uNet, architecture.optimizer(uNet.parameters()), data, random);
            double[] real = new double[targets.size()];
            double[] generated = new double[targets.size()];
            double[] margins = new double[targets.size()];
            for (int i = 0; i < targets.size(); i++) {
                real[i] = dice(run, uNet, targets.get(i).sample());
                generated[i] = dice(run, uNet, targets.get(i).sample().withImage(images.get(i)));
                margins[i] = generated[i] - MIN_RATIO * real[i];
            }
            return new StyleCheck(Mean.of(real).value(), Mean.of(generated).value(), Mean.of(margins));
        }
    }

    private static void train(Network uNet, Optimizer optimizer, DenoiserData data, SplittableRandom random) {
        for (int step = 0; step < STEPS; step++) {
            List<TrainingSample> batch = data.batch(0, random, /* isAugmented= */ true).stream()
                    .map(DraftSlice::sample)
                    .toList();
            int[] classes =
                    batch.stream().flatMapToInt(StyleCheck::knownClasses).toArray();
            uNet.parameters().zeroGradients();
            uNet.accumulateGradients(MarginalLoss.evaluate(logits(uNet, batch), classes, List.of())
                    .gradient());
            optimizer.step(RATE.at(step, STEPS));
        }
    }

    /** The denoiser has not learnt the unknown pixels, so the U-Net must not see them. */
    private static FloatTensor logits(Network uNet, List<TrainingSample> samples) {
        return uNet.forward(FloatTensor.stack(samples.stream()
                .map(sample -> sample.unlabelled().blanked(sample.image(), 0))
                .toList()));
    }

    private static IntStream knownClasses(TrainingSample sample) {
        return IntStream.range(0, sample.labels().size())
                .map(p -> sample.unlabelled().isUnknown(p)
                        ? DiceCeLoss.IGNORED
                        : sample.labels().at(p));
    }

    /** The mean Dice of the labelled classes that the sample has. */
    private static double dice(RunSettings run, Network uNet, TrainingSample sample) {
        LabelMap found = LabelMap.mostLikely(logits(uNet, List.of(sample)).row(0));
        int[] truth = knownClasses(sample).toArray();
        int[] annotated = new int[run.classes()];
        int[] predicted = new int[run.classes()];
        int[] both = new int[run.classes()];
        for (int p = 0; p < truth.length; p++) {
            if (truth[p] != DiceCeLoss.IGNORED) {
                annotated[truth[p]]++;
                predicted[found.at(p)]++;
                both[truth[p]] += truth[p] == found.at(p) ? 1 : 0;
            }
        }
        return IntStream.range(run.classLayout().firstLabelled(), run.classes())
                .filter(k -> annotated[k] > 0)
                .mapToDouble(k -> 2.0 * both[k] / (annotated[k] + predicted[k]))
                .average()
                .orElse(0);
    }

    /** Whether the ratio of the Dice scores reaches its limit; after enough steps, within the standard error. The first steps never pass. */
    public boolean passes(long keptStep) {
        if (real < MIN_REAL_DICE) {
            return keptStep >= MIN_TRUSTED_STEPS;
        }
        return keptStep >= MIN_STEPS && generated >= needed(keptStep);
    }

    private double needed(long keptStep) {
        return Math.max(0, MIN_RATIO * real - (keptStep >= MIN_TRUSTED_STEPS ? margin.standardError() : 0));
    }

    /** A sentence for the site's own staff. The numbers must not leave the site. */
    public String description(long keptStep) {
        if (real < MIN_REAL_DICE) {
            return "Its images could not be measured, because the site has no suitable labelled slices, or a small U-Net cannot"
                    + " segment the real ones either. It is then used only after "
                    + MIN_TRUSTED_STEPS + " steps or more; look at the images yourself.";
        }
        if (keptStep < MIN_STEPS) {
            return "Weights from fewer than " + MIN_STEPS + " steps are never used, whatever their images show.";
        }
        return String.format(
                Locale.ROOT,
                "A small U-Net has a Dice of %.2f on real slices, and of %.2f on generated ones (at least %.2f needed).",
                real,
                generated,
                needed(keptStep));
    }
}
