package org.asyndgan.core.generator;

import java.util.ArrayList;
import java.util.List;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.core.painting.Painter;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.nn.architecture.GeneratorArchitecture;
import org.asyndgan.nn.architecture.GeneratorArchitecture.Condition;
import org.asyndgan.nn.graph.NamedTensors;

/**
 * The input of one forward pass of a generator.
 *
 * @param conditions one per image
 */
public record GeneratorInput(GeneratorArchitecture architecture, List<Condition> conditions) {

    /**
     * Returns the input for a batch, with paintings if the run's generator takes them.
     *
     * @param masks with the run's {@linkplain RunSettings#paintedClasses painted classes}
     * @param style the site whose style the images should have
     * @param painter of that site
     * @param seeds one per mask
     */
    public static GeneratorInput of(
            RunSettings run, List<LabelMap> masks, SiteId style, Painter painter, long... seeds) {
        GeneratorArchitecture architecture = run.generatorNetwork();
        float[] code = new SiteCode(new Seed(run.seed()), run.generator().siteCode()).of(style);
        FloatTensor siteCode = FloatTensor.adopt(code, 1, code.length, 1, 1);
        List<Condition> conditions = new ArrayList<>();
        for (int row = 0; row < masks.size(); row++) {
            FloatTensor mask = asRow(masks.get(row).oneHot());
            if (architecture.paints()) {
                Painter.Painting painting = painter.paint(masks.get(row), run.classes(), new Seed(seeds[row]));
                conditions.add(new Condition(
                        mask,
                        asRow(painting.image()),
                        asRow(painting.noise()),
                        painter::isMeasured,
                        siteCode,
                        seeds[row]));
            } else {
                conditions.add(new Condition(mask, siteCode, seeds[row]));
            }
        }
        return new GeneratorInput(architecture, conditions);
    }

    private static FloatTensor asRow(FloatTensor maps) {
        return maps.reshape(1, maps.dim(0), maps.dim(1), maps.dim(2));
    }

    public NamedTensors tensors() {
        return NamedTensors.concatRows(
                conditions.stream().map(architecture::inputs).toList());
    }

    /** Returns the gradient of the centre's own loss, which like the sites' is a mean over the batch. */
    NamedTensors penaltyGradient(NamedTensors outputs) {
        List<NamedTensors> rows = new ArrayList<>();
        for (int row = 0; row < conditions.size(); row++) {
            rows.add(architecture.penaltyGradient(conditions.get(row), outputs.rows(row, row + 1)));
        }
        return NamedTensors.concatRows(rows).times(1.0 / rows.size());
    }
}
