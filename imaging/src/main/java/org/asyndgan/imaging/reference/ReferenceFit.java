package org.asyndgan.imaging.reference;

import java.util.List;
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
     * Checks a sample of the masks, ignoring those without a body.
     *
     * @throws CodedException ADG-225 if the bodies differ from the references', or a label is normal anatomy
     */
    public static void require(ReferenceAnatomy anatomy, List<LabelMap> masks, ClassTable labels) {
        List<BodyShape> bodies = EvenlySpaced.of(masks, SAMPLED_MASKS).stream()
                .filter(BodyMask::hasBody)
                .map(BodyShape::new)
                .toList();
        double[] distances = bodies.stream()
                .mapToDouble(body -> anatomy.distance(body.mask()))
                .sorted()
                .toArray();
        if (distances.length > 0 && distances[distances.length / 2] > MAX_DISTANCE) {
            throw new CodedException(
                    ErrorCode.REFERENCE_MISFIT,
                    "Most body outlines in the sites' masks differ in size or shape from every slice of the reference"
                            + " scans. Use scans of the same body part, prepared like the sites' (such as without skull),"
                            + " and images that show the whole outline; or start a run without --reference.");
        }
        for (int k = 1; k < labels.classes(); k++) {
            if (overlap(bodies, BodyMask.BODY + k) > MAX_OVERLAP) {
                throw new CodedException(
                        ErrorCode.REFERENCE_MISFIT,
                        "The label '" + labels.name(k) + "' is in the same place in most masks, as normal anatomy is."
                                + " The reference scans would add a second, unlabelled copy of it: they are for labels that"
                                + " they do not contain, such as lesions. Start a run without --reference.");
            }
        }
    }

    /** The probability that a point of class k in one body also has that class in another body with the class. */
    static double overlap(List<BodyShape> bodies, int k) {
        List<BodyShape> having =
                bodies.stream().filter(body -> body.mask().histogram()[k] > 0).toList();
        if (having.size() < MIN_MASKS_WITH_LABEL) {
            return 0;
        }
        double agreeing = 0;
        double pairs = 0;
        for (int cell = 0; cell < BodyShape.CELLS; cell++) {
            double count = 0;
            for (BodyShape body : having) {
                count += body.classAt(cell) == k ? 1 : 0;
            }
            agreeing += count * (count - 1);
            pairs += count * (having.size() - 1);
        }
        return agreeing / Math.max(1, pairs);
    }
}
