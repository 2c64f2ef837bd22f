package org.asyndgan.imaging.reference;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.imaging.dataset.ClassTable;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.LabelMap;

/** Checks reference scans against the sites' masks. It finds only clear mismatches, because masks show no tissue. */
public final class ReferenceFit {

    private static final int SAMPLED_MASKS = 400;

    /** The limit for the median distance of the outlines. Against brains, BraTS has 0.06; hearts and limbs have 0.22. */
    private static final double MAX_DISTANCE = 0.13;

    /** The limit for a label's overlap between masks. Gliomas have up to 0.2, and left ventricles 0.51 to 0.64. */
    private static final double MAX_OVERLAP = 0.5;

    /** Fewer masks with a label may all show the same one or two lesions. */
    private static final int MIN_MASKS_WITH_LABEL = 50;

    private ReferenceFit() {}

    /**
     * Checks a sample of each site's masks. Where bodies are withheld, only the labels can be checked.
     *
     * @throws CodedException ADG-225 if the bodies differ from the references', or a label is normal anatomy
     */
    public static void require(ReferenceAnatomy anatomy, Map<String, List<LabelMap>> masksBySite, ClassTable labels) {
        List<LabelMap> inBodies = new ArrayList<>();
        List<LabelMap> inFrames = new ArrayList<>();
        masksBySite.forEach((site, masks) -> {
            List<LabelMap> sample = EvenlySpaced.of(masks, SAMPLED_MASKS);
            List<LabelMap> bodies = sample.stream().filter(BodyMask::hasBody).toList();
            if (bodies.isEmpty()) {
                sample.forEach(mask -> inFrames.add(Bounds.ofFrame(mask).onGrid(mask)));
            } else {
                requireSimilar(anatomy, site, bodies);
                bodies.forEach(mask -> inBodies.add(Bounds.ofForeground(mask).onGrid(mask)));
            }
        });
        for (int k = 1; k < labels.classes(); k++) {
            if (Math.max(overlap(inBodies, BodyMask.BODY + k), overlap(inFrames, BodyMask.BODY + k)) > MAX_OVERLAP) {
                throw new CodedException(
                        ErrorCode.REFERENCE_MISFIT,
                        "The label '" + labels.name(k) + "' is in the same place in most masks, as normal anatomy is."
                                + " The reference scans would add a second, unlabelled copy of it: they are for labels that"
                                + " they do not contain, such as lesions. Start a run without --reference.");
            }
        }
    }

    private static void requireSimilar(ReferenceAnatomy anatomy, String site, List<LabelMap> bodies) {
        double[] distances =
                bodies.stream().mapToDouble(anatomy::distance).sorted().toArray();
        if (distances[distances.length / 2] > MAX_DISTANCE) {
            throw new CodedException(
                    ErrorCode.REFERENCE_MISFIT,
                    "Most body outlines of site " + site + " differ in size or shape from every slice of the reference"
                            + " scans. Use scans of the same body part, prepared like the site's (such as without skull),"
                            + " and images that show the whole outline; or start a run without --reference.");
        }
    }

    /** The probability that a cell of class k in one grid also has that class in another grid with the class. */
    private static double overlap(List<LabelMap> grids, int k) {
        List<LabelMap> having =
                grids.stream().filter(grid -> grid.histogram()[k] > 0).toList();
        if (having.size() < MIN_MASKS_WITH_LABEL) {
            return 0;
        }
        double agreeing = 0;
        double pairs = 0;
        for (int cell = 0; cell < Bounds.CELLS; cell++) {
            double count = 0;
            for (LabelMap grid : having) {
                count += grid.at(cell) == k ? 1 : 0;
            }
            agreeing += count * (count - 1);
            pairs += count * (having.size() - 1);
        }
        return agreeing / Math.max(1, pairs);
    }
}
