package org.asyndgan.nn.torch;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.device.DeviceSample;
import org.asyndgan.nn.device.DeviceTraining;
import org.asyndgan.nn.device.DiscriminatorBatch;
import org.asyndgan.nn.graph.Graph;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.loss.DiscriminatorLoss;
import org.asyndgan.nn.loss.HalfLoss;
import org.asyndgan.nn.loss.Loss;
import org.asyndgan.nn.loss.MarginalLoss;
import org.bytedeco.pytorch.BoolOptional;
import org.bytedeco.pytorch.NoGradGuard;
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

    NamedTensors predict(NamedTensors inputs) {
        var noGradients = new NoGradGuard();
        try (noGradients) {
            return libtorch.call(() -> {
                Map<String, Tensor> outputs = run(network, upload(inputs));
                return NamedTensors.generate(outputs.keySet(), name -> libtorch.downloadShaped(outputs.get(name)));
            });
        }
    }

    @Override
    public double learn(NamedTensors inputs, Loss loss, FloatTensor target) {
        return libtorch.call(() -> {
            Tensor value = evaluate(loss, forward(upload(inputs), libtorch.upload(target)));
            accumulateGradients(value);
            return value.item_double();
        });
    }

    private Map<String, Tensor> upload(NamedTensors inputs) {
        network.shapeOf(inputs); // rejects inputs that do not fit the network
        Map<String, Tensor> tensors = new LinkedHashMap<>();
        inputs.byName().forEach((name, input) -> tensors.put(name, libtorch.upload(input)));
        return tensors;
    }

    @Override
    public DiscriminatorBatch discriminatorBatch(List<DeviceSample> samples, DiscriminatorLoss loss) {
        return new Batch(samples, loss);
    }

    @Override
    public double learnSegmentation(List<DeviceSample> samples, List<Map<Integer, Integer>> hosts) {
        return pass(
                samples,
                /* needsGradient= */ false,
                rows -> {
                    String input = network.inputs().keySet().iterator().next();
                    Map<String, Tensor> tensors =
                            forward(Map.of(input, stack(rows, TorchSample::image)), stack(rows, TorchSample::oneHot));
                    Tensor loss = evaluate(new MarginalLoss(hosts), tensors);
                    accumulateGradients(loss);
                    return loss.item_double();
                });
    }

    private <T> T pass(List<DeviceSample> samples, boolean needsGradient, Function<List<TorchSample>, T> work) {
        return libtorch.call(() -> work.apply(samples.stream()
                .map(sample -> TorchSample.of(libtorch, sample, needsGradient))
                .toList()));
    }

    /** Runs the network, and returns the inputs of a loss: the network's outputs and the target. */
    private Map<String, Tensor> forward(Map<String, Tensor> inputs, Tensor target) {
        Map<String, Tensor> tensors = new LinkedHashMap<>(run(network, inputs));
        tensors.put(Loss.TARGET, target);
        return tensors;
    }

    private Tensor evaluate(Loss loss, Map<String, Tensor> tensors) {
        Map<String, int[]> shapes = new LinkedHashMap<>();
        tensors.forEach((name, tensor) -> shapes.put(name, Libtorch.shape(tensor)));
        return run(loss.trace(shapes), tensors).get(Loss.VALUE);
    }

    private Map<String, Tensor> run(Graph graph, Map<String, Tensor> inputs) {
        return new ForwardPass(libtorch, weights, new long[0]).run(graph, inputs);
    }

    private void accumulateGradients(Tensor loss) {
        torch.backward(new TensorVector(loss), new TensorVector(), new BoolOptional(), false, weights.leaves());
    }

    private static Tensor stack(List<TorchSample> rows, Function<TorchSample, Tensor> part) {
        return torch.cat(new TensorVector(rows.stream().map(part).toArray(Tensor[]::new)), 0);
    }

    private final class Batch implements DiscriminatorBatch {

        private final List<DeviceSample> samples;
        private final DiscriminatorLoss losses;

        Batch(List<DeviceSample> samples, DiscriminatorLoss losses) {
            this.samples = samples;
            this.losses = losses;
        }

        @Override
        public HalfLoss learn(boolean isReal) {
            return pass(
                    samples,
                    /* needsGradient= */ false,
                    rows -> {
                        Map<String, Tensor> tensors = discriminate(rows);
                        Tensor loss = evaluate(losses.ofDiscriminator(isReal), tensors);
                        Tensor realness = evaluate(losses.realness(), tensors);
                        accumulateGradients(loss.mul(new Scalar(0.5)));
                        return new HalfLoss(loss.item_double(), realness.item_double());
                    });
        }

        @Override
        public GeneratorLoss generatorLoss() {
            return pass(
                    samples,
                    /* needsGradient= */ true,
                    rows -> {
                        Tensor loss = evaluate(losses.ofGenerator(), discriminate(rows));
                        TensorVector images = new TensorVector(
                                rows.stream().map(TorchSample::original).toArray(Tensor[]::new));
                        Tensor gradient = torch.cat(torch.grad(new TensorVector(loss), images), 0);
                        return new GeneratorLoss(loss.item_double(), libtorch.downloadShaped(gradient));
                    });
        }

        private Map<String, Tensor> discriminate(List<TorchSample> rows) {
            Tensor images = stack(rows, TorchSample::knownImage);
            Tensor masks = stack(rows, TorchSample::oneHot);
            return forward(
                    network.inputs().containsKey(MASK_AND_IMAGE)
                            ? Map.of(MASK_AND_IMAGE, torch.cat(new TensorVector(masks, images), 1))
                            : Map.of(MASK, masks, IMAGE, images),
                    masks);
        }
    }
}
