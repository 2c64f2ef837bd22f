package org.asyndgan.generator.algorithm.image;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.nn.architecture.GeneratorArchitecture;
import org.asyndgan.nn.architecture.GeneratorArchitecture.Condition;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;

/**
 * The input of one forward pass of a generator.
 *
 * @param conditions one per image
 */
public record GeneratorInput(GeneratorArchitecture architecture, List<Condition> conditions) {

    /**
     * Returns the input for a batch, with paintings if the run's generator takes them.
     *
     * @param masks with the run's classes
     * @param style the site whose style the images should have
     * @param painter of that site
     * @param seeds one per mask
     */
    public static GeneratorInput of(
            RunSettings run, List<LabelMap> masks, SiteId style, Painter painter, long... seeds) {
        return new GeneratorInput(
                run.generatorNetwork(),
                IntStream.range(0, masks.size())
                        .parallel()
                        .mapToObj(row -> condition(run, masks.get(row), style, painter, seeds[row], 0))
                        .toList());
    }

    /** Returns the condition of a picture, or of slice {@code z} of the volume with this seed. */
    static Condition condition(RunSettings run, LabelMap labels, SiteId style, Painter painter, long seed, int z) {
        float[] code = new SiteCode(new Seed(run.seed()), run.generator().siteCode()).of(style);
        FloatTensor siteCode = FloatTensor.adopt(code, 1, code.length, 1, 1);
        FloatTensor mask = asRow(labels.oneHot());
        if (!run.generatorNetwork().paints()) {
            return new Condition(mask, siteCode, seed);
        }
        // Textures grow with the image, as far as a patch can still show them.
        int extent = Math.min(run.image().size(), 2 * run.patchSize());
        Painter.Painting painting = painter.paint(labels, new Seed(seed), extent, z * run.sliceDistance());
        return new Condition(
                mask, asRow(painting.image()), asRow(painting.noise()), painter::isMeasured, siteCode, seed);
    }

    private static FloatTensor asRow(FloatTensor maps) {
        return maps.reshape(1, maps.dim(0), maps.dim(1), maps.dim(2));
    }

    public NamedTensors tensors() {
        return NamedTensors.concatRows(
                conditions.stream().map(architecture::inputs).toList());
    }

    /** Returns the gradient of the centre's own loss, which like the sites' is a mean over the batch. */
    public NamedTensors penaltyGradient(NamedTensors outputs) {
        List<NamedTensors> rows = new ArrayList<>();
        for (int row = 0; row < conditions.size(); row++) {
            rows.add(architecture.penaltyGradient(conditions.get(row), outputs.rows(row, row + 1)));
        }
        return NamedTensors.concatRows(rows).times(1.0 / rows.size());
    }
}
