package org.asyndgan.core.generator;

import java.util.ArrayList;
import java.util.List;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.nn.architecture.GeneratorArchitecture;
import org.asyndgan.nn.graph.NamedTensors;

/** Makes the input tensors of a run's generator from masks, a site and seeds. */
public final class GeneratorInput {

    private GeneratorInput() {}

    /**
     * Returns the inputs for a batch.
     *
     * @param style the site whose style the images should have
     * @param seeds one per mask
     */
    public static NamedTensors of(RunSettings run, List<LabelMap> masks, SiteId style, long... seeds) {
        GeneratorArchitecture architecture = run.generatorNetwork();
        float[] code = new SiteCode(new Seed(run.seed()), run.generator().siteCode()).of(style);
        FloatTensor siteCode = FloatTensor.adopt(code, 1, code.length, 1, 1);
        List<NamedTensors> rows = new ArrayList<>();
        for (int row = 0; row < masks.size(); row++) {
            LabelMap mask = masks.get(row);
            FloatTensor oneHot = mask.oneHot().reshape(1, mask.classes(), mask.height(), mask.width());
            rows.add(architecture.inputs(new GeneratorArchitecture.Condition(oneHot, siteCode, seeds[row])));
        }
        return NamedTensors.concatRows(rows);
    }
}
