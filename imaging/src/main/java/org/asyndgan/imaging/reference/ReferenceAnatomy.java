package org.asyndgan.imaging.reference;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.dataset.Augmentation;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.LabelMap;

/**
 * Fills the body of a mask with the {@link TissueBands} of a reference slice that has a similar outline.
 *
 * <p>The slice is scaled so that the bounding boxes of the two bodies coincide. Labels cover the anatomy and do not
 * displace it. The result depends only on the scans, the mask and the seed. Immutable.
 */
public final class ReferenceAnatomy {

    /** Each image searches only a few random scans. Otherwise, a mask would always get the same patient's anatomy. */
    private static final int SEARCHED_SCANS = 4;

    private static final int CANDIDATES = 3;

    /** A reference slice has the background, the body and then the bands. */
    private static final int FIRST_BAND = BodyMask.BODY + 1;

    /** Where the mask's body reaches beyond the reference's, tissue is taken from nearer the centre. */
    private static final double[] CONTRACTIONS = {1, 0.96, 0.92, 0.88, 0.84, 0.8};

    private final List<List<BodyShape>> scans;
    private final Augmentation symmetry;

    /** The masks may arrive in any orientation of {@code symmetry}. */
    public ReferenceAnatomy(List<ReferenceScan> scans, Augmentation symmetry) {
        this.scans = scans.stream()
                .map(scan -> scan.slices().stream().map(BodyShape::new).toList())
                .toList();
        this.symmetry = symmetry;
    }

    /** Returns the mask with the bands as additional classes. Only pixels of the body class change. */
    public LabelMap fill(LabelMap mask, Seed seed) {
        int classes = mask.classes() + TissueBands.COUNT;
        if (!BodyMask.hasBody(mask)) {
            return LabelMap.adopt(mask.height(), mask.width(), classes, mask.toArray());
        }
        List<Match> best = bestMatches(mask, seed, SEARCHED_SCANS);
        Match match = best.get(seed.at("slice").random().nextInt(best.size()));
        LabelMap upright = match.body().mask();
        return match.turn().inverse().of(LabelMap.generate(upright.height(), upright.width(), classes, match::classAt));
    }

    public CaseMask fill(CaseMask mask, Seed seed) {
        return mask.map(slice -> fill(slice, seed));
    }

    /** The {@linkplain BodyShape#distance distance} from a mask's body to the most similar reference slice. */
    double distance(LabelMap mask) {
        return bestMatches(mask, new Seed(0), scans.size()).get(0).distance();
    }

    private List<Match> bestMatches(LabelMap mask, Seed seed, int searchedScans) {
        List<BodyShape> slices = Arrays.stream(seed.at("scans").permutation(scans.size()))
                .limit(searchedScans)
                .mapToObj(scans::get)
                .flatMap(List::stream)
                .toList();
        List<Match> matches = new ArrayList<>();
        for (Dihedral turn : symmetry.symmetries()) {
            BodyShape body = new BodyShape(turn.of(mask));
            slices.forEach(slice -> matches.add(new Match(turn, body, slice, body.distance(slice))));
        }
        matches.sort(Comparator.comparingDouble(Match::distance));
        return matches.subList(0, Math.min(CANDIDATES, matches.size()));
    }

    /** A reference slice, and a mask's body after the turn that gives it the slice's orientation. */
    private record Match(Dihedral turn, BodyShape body, BodyShape slice, double distance) {

        int classAt(int position) {
            LabelMap mask = body.mask();
            if (!TissueBands.isInterior(mask, position)) {
                return mask.at(position);
            }
            for (double scale : CONTRACTIONS) {
                int found =
                        slice.classAt(0.5 + scale * (body.y(position) - 0.5), 0.5 + scale * (body.x(position) - 0.5));
                if (found >= FIRST_BAND) {
                    return mask.classes() + found - FIRST_BAND;
                }
            }
            return BodyMask.BODY;
        }
    }
}
