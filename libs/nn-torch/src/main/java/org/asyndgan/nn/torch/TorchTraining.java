package org.asyndgan.nn.torch;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.device.DeviceSample;
import org.asyndgan.nn.device.DeviceTraining;
import org.asyndgan.nn.device.DiscriminatorBatch;
import org.asyndgan.nn.device.SampleGradientConsumer;
import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.loss.AdversarialLoss;
import org.asyndgan.nn.loss.DiscriminatorLoss;
import org.asyndgan.nn.loss.HalfLoss;
import org.asyndgan.nn.loss.PatchLoss;
import org.asyndgan.nn.loss.ProjectionLoss;
import org.bytedeco.pytorch.BoolOptional;
import org.bytedeco.pytorch.Scalar;
import org.bytedeco.pytorch.Tensor;
import org.bytedeco.pytorch.TensorVector;
import org.bytedeco.pytorch.global.torch;

/** Runs augmentation, network and loss as one autograd graph, which is freed at the end of each pass. */
final class TorchTraining implements DeviceTraining {

    private final Libtorch libtorch;
    private final Graph network;
    private final TorchWeights weights;

    TorchTraining(Libtorch libtorch, Graph network, TorchWeights weights) {
        this.libtorch = libtorch;
        this.network = network;
        this.weights = weights;
    }

    @Override
    public Optional<DiscriminatorBatch> discriminatorBatch(List<DeviceSample> samples, DiscriminatorLoss loss) {
        if (loss instanceof ProjectionLoss projection) {
            return Optional.of(new Batch(samples, projection.adversarial(), Optional.of(projection.classWeights())));
        }
        if (loss instanceof PatchLoss patch) {
            return Optional.of(new Batch(samples, patch.loss(), Optional.empty()));
        }
        return Optional.empty();
    }

    @Override
    public double learnSegmentation(List<DeviceSample> samples, List<Map<Integer, Integer>> hosts) {
        return pass(
                samples,
                /* needsGradient= */ false,
                rows -> {
                    String input = network.inputs().keySet().iterator().next();
                    Tensor logits = forward(Map.of(input, stack(rows, TorchSample::image)))
                            .values()
                            .iterator()
                            .next();
                    Tensor targets = stack(rows, TorchSample::oneHot);
                    Tensor loss = TorchLosses.marginal(
                            logits.flatten(2, 3),
                            targets.flatten(2, 3),
                            merges(hosts, samples.get(0).classes()));
                    accumulateGradients(loss);
                    return loss.item_double();
                });
    }

    private Tensor merges(List<Map<Integer, Integer>> hosts, int classes) {
        float[] merges = new float[hosts.size() * classes * classes];
        for (int row = 0; row < hosts.size(); row++) {
            for (int k = 0; k < classes; k++) {
                merges[(row * classes + hosts.get(row).getOrDefault(k, k)) * classes + k] = 1;
            }
        }
        return libtorch.upload(merges, hosts.size(), classes, classes);
    }

    private <T> T pass(List<DeviceSample> samples, boolean needsGradient, Function<List<TorchSample>, T> work) {
        try {
            return libtorch.call(() -> work.apply(samples.stream()
                    .map(sample -> TorchSample.of(libtorch, sample, needsGradient))
                    .toList()));
        } catch (OutOfMemoryError e) {
            throw new CodedException(
                    ErrorCode.NETWORK_TOO_LARGE,
                    "No memory is left for the " + network.name() + " on " + samples.size() + " images of "
                            + samples.get(0).image() + "; use smaller batches or images.",
                    e);
        }
    }

    private Map<String, Tensor> forward(Map<String, Tensor> inputs) {
        return new ForwardPass(libtorch, weights, new long[0]).run(network, inputs);
    }

    private void accumulateGradients(Tensor loss) {
        torch.backward(list(loss), new TensorVector(), new BoolOptional(), false, weights.leaves());
    }

    private static TensorVector list(Tensor... tensors) {
        return new TensorVector(tensors);
    }

    private static Tensor stack(List<TorchSample> rows, Function<TorchSample, Tensor> part) {
        return torch.cat(list(rows.stream().map(part).toArray(Tensor[]::new)), 0);
    }

    /** An output of a discriminator, with the weight of each logit in the mean realness and in the loss. */
    private record Head(Tensor logits, Tensor areas, Tensor weights) {}

    private final class Batch implements DiscriminatorBatch {

        private final List<DeviceSample> samples;
        private final AdversarialLoss adversarial;

        /** Those of a {@link ProjectionLoss}; empty for a {@link PatchLoss}. */
        private final Optional<FloatTensor> classWeights;

        Batch(List<DeviceSample> samples, AdversarialLoss adversarial, Optional<FloatTensor> classWeights) {
            this.samples = samples;
            this.adversarial = adversarial;
            this.classWeights = classWeights;
        }

        @Override
        public HalfLoss learn(boolean isReal) {
            return learn(samples, isReal, 0.5);
        }

        private HalfLoss learn(List<DeviceSample> some, boolean isReal, double factor) {
            return pass(
                    some,
                    /* needsGradient= */ false,
                    rows -> {
                        List<Head> heads = heads(rows);
                        Tensor loss =
                                sum(heads, Head::weights, z -> TorchLosses.ofDiscriminator(adversarial, z, isReal));
                        Tensor realness = sum(heads, Head::areas, z -> TorchLosses.realness(adversarial, z.detach()));
                        accumulateGradients(loss.mul(new Scalar(factor)));
                        // Rounding can take the mean slightly above 1.
                        return new HalfLoss(loss.item_double(), Math.min(1, realness.item_double()));
                    });
        }

        @Override
        public List<HalfLoss> perSampleGradients(SampleGradientConsumer use) {
            List<HalfLoss> losses = new ArrayList<>();
            for (int row = 0; row < samples.size(); row++) {
                weights.zeroGradients();
                losses.add(learn(samples.subList(row, row + 1), /* isReal= */ true, 1));
                use.accept(row, weights.gradients());
            }
            return losses;
        }

        @Override
        public GeneratorLoss generatorLoss() {
            return pass(
                    samples,
                    /* needsGradient= */ true,
                    rows -> {
                        Tensor loss = sum(heads(rows), Head::weights, z -> TorchLosses.ofGenerator(adversarial, z));
                        TensorVector images =
                                list(rows.stream().map(TorchSample::original).toArray(Tensor[]::new));
                        Tensor gradient = torch.cat(torch.grad(list(loss), images), 0);
                        return new GeneratorLoss(loss.item_double(), libtorch.downloadShaped(gradient));
                    });
        }

        private List<Head> heads(List<TorchSample> rows) {
            Tensor images = stack(rows, TorchSample::knownImage);
            Tensor masks = stack(rows, TorchSample::oneHot);
            Map<String, Tensor> outputs = forward(
                    network.inputs().containsKey(MASK_AND_IMAGE)
                            ? Map.of(MASK_AND_IMAGE, torch.cat(list(masks, images), 1))
                            : Map.of(MASK, masks, IMAGE, images));
            if (classWeights.isEmpty()) {
                Tensor logits = outputs.get(PatchLoss.PATCHES);
                Tensor uniform = torch.full_like(logits, new Scalar(1.0 / logits.numel()));
                return List.of(new Head(logits, uniform, uniform));
            }
            Tensor ofClasses = libtorch.upload(classWeights.get());
            List<Head> heads = new ArrayList<>();
            for (Tensor logits : outputs.values()) {
                long side = masks.size(3) / logits.size(3);
                long cells = outputs.size() * logits.numel() / logits.size(1);
                masks = torch.avg_pool2d(masks, side, side);
                Tensor areas = masks.div(new Scalar(cells));
                heads.add(new Head(logits, areas, areas.mul(ofClasses)));
            }
            return heads;
        }

        private static Tensor sum(List<Head> heads, Function<Head, Tensor> weights, UnaryOperator<Tensor> ofLogits) {
            return heads.stream()
                    .map(head -> ofLogits.apply(head.logits())
                            .mul(weights.apply(head))
                            .sum())
                    .reduce(Tensor::add)
                    .orElseThrow();
        }
    }
}
