package org.asyndgan.generator.algorithm.image;

import java.util.List;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.nn.architecture.GeneratorArchitecture;
import org.asyndgan.nn.architecture.GeneratorArchitecture.Condition;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;

/**
 * The input of one forward pass of the network that the discriminators train.
 *
 * @param conditions one per image
 */
public record GeneratorInput(GeneratorArchitecture architecture, List<Condition> conditions) {

    /** Returns the condition for a generator without a draft. */
    public static Condition ofMask(RunSettings run, LabelMap mask, SiteId site, long seed) {
        return new Condition(asRow(mask.oneHot()), codeOf(run, site), seed);
    }

    /**
     * Returns the refiner's condition for a part of an image.
     *
     * @param labels the mask of that part
     * @param draft of the whole mask
     */
    public static Condition withDraft(
            RunSettings run, LabelMap labels, Draft draft, Crop part, Style style, long seed) {

        FloatTensor enlarged =
                style.withBlackBackground(draft.grid().enlarged(draft.image(), part, style.hasBodies()), labels);
        return new Condition(asRow(labels.oneHot()), asRow(enlarged), codeOf(run, style.site()), seed);
    }

    private static FloatTensor codeOf(RunSettings run, SiteId site) {
        float[] code = new SiteCode(new Seed(run.seed()), run.generator().siteCode()).of(site);
        return FloatTensor.adopt(code, 1, code.length, 1, 1);
    }

    private static FloatTensor asRow(FloatTensor maps) {
        return maps.reshape(1, maps.dim(0), maps.dim(1), maps.dim(2));
    }

    public NamedTensors tensors() {
        return NamedTensors.concatRows(
                conditions.stream().map(architecture::inputs).toList());
    }

    /** The seed of the dropout and noise of each image. */
    public long[] seeds() {
        return conditions.stream().mapToLong(Condition::seed).toArray();
    }
}
