package org.asyndgan.nn.layer;

import java.util.ArrayList;
import java.util.List;
import org.asyndgan.nn.kernel.Workspace;

/** Applies layers in sequence: y = fₙ(… f₂(f₁(x))). */
public record Sequential(List<Layer> layers) implements Layer {

    public Sequential {
        layers = List.copyOf(layers);
    }

    public static Sequential of(Layer... layers) {
        return new Sequential(List.of(layers));
    }

    @Override
    public Stage bind(Workspace workspace, Signal input) {
        var stages = new ArrayList<Stage>();
        Signal signal = input;
        for (Layer layer : layers) {
            boolean mayOverwrite = !stages.isEmpty() && InPlace.isSafe(layers.get(stages.size() - 1), layer);
            Stage stage =
                    mayOverwrite ? layer.bind(workspace, signal) : InPlace.bindPreserving(layer, workspace, signal);
            stages.add(stage);
            signal = stage.output();
        }
        return new Bound(List.copyOf(stages));
    }

    record Bound(List<Stage> stages) implements Stage {

        @Override
        public Signal output() {
            return stages.get(stages.size() - 1).output();
        }

        @Override
        public void forward(long[] sampleSeeds) {
            for (Stage stage : stages) {
                stage.forward(sampleSeeds);
            }
        }

        @Override
        public void backward(Wanted wanted) {
            for (int i = stages.size() - 1; i > 0; i--) {
                stages.get(i).backward(wanted.withInput());
            }
            stages.get(0).backward(wanted);
        }

        @Override
        public void addSampleGradients(int row) {
            stages.forEach(stage -> stage.addSampleGradients(row));
        }
    }
}
