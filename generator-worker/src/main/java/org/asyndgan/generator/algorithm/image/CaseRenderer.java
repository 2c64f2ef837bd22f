package org.asyndgan.generator.algorithm.image;

import java.util.List;
import java.util.function.Function;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.nn.architecture.GeneratorArchitecture;
import org.asyndgan.nn.architecture.GeneratorArchitecture.Condition;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.RunSettings;

/**
 * Generates the whole images of a case. All its slices have one appearance and continuous noise.
 *
 * @param images makes the image of one slice, [1, C, H, W] in [-1, 1]
 */
public record CaseRenderer(RunSettings run, Function<Condition, FloatTensor> images) {

    /** Returns a renderer that uses the weights that the generator network has at the time of each slice. */
    public static CaseRenderer of(RunSettings run, Network network) {
        return new CaseRenderer(
                run, condition -> network.forward(run.generatorNetwork().inputs(condition), condition.seed())
                        .get(GeneratorArchitecture.IMAGE));
    }

    /**
     * Returns a view that generates a slice at each access. Its labels are without the body class.
     *
     * @param mask with the run's classes; its body is ignored if the style has none
     */
    public List<TrainingSample> render(CaseMask mask, Style style, Seed seed) {
        boolean dropsBody = run.image().body() && !style.hasBodies();
        CaseMask shown = dropsBody ? mask.map(slice -> BodyMask.withheld(BodyMask.removed(slice))) : mask;
        return new LazyList<>(mask.depth(), z -> {
            LabelMap painted = shown.slice(z);
            FloatTensor image = images.apply(
                            GeneratorInput.condition(run, painted, style.site(), style.painter(), seed.value(), z))
                    .row(0);
            return new TrainingSample(
                    style.hasBodies() ? BodyMask.withCleanBackground(image, painted) : image,
                    run.classLayout().toLabels(mask.slice(z)));
        });
    }
}
