package org.asyndgan.imaging.reference;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.dataset.Augmentation;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.LabelMap;

/**
 * Adds the {@link TissueBands} of a reference scan to a mask, as additional classes.
 *
 * <p>A case has one scan, in one orientation and with a linear map of slices. Labels cover the anatomy and do not
 * displace it. The result depends only on the scans, the mask and the seed. Immutable.
 */
public final class ReferenceAnatomy {

    /** Each case searches only a few random scans. Otherwise, a mask would always get the same patient's anatomy. */
    private static final int SEARCHED_SCANS = 4;

    private static final int CANDIDATES = 3;
    private static final int PLACEMENTS_PER_SCAN = 3;

    private final List<ReferenceBody> scans;
    private final Augmentation symmetry;

    /** The masks may arrive in any orientation of {@code symmetry}; their slices are {@code sliceSpacing} mm apart. */
    public ReferenceAnatomy(List<ReferenceScan> scans, Augmentation symmetry, double sliceSpacing) {
        this.scans =
                scans.stream().map(scan -> ReferenceBody.of(scan, sliceSpacing)).toList();
        this.symmetry = symmetry;
    }

    /** Fills the body with a scan that has similar outlines. Only pixels of the body class change. */
    public CaseMask fill(CaseMask mask, Seed seed) {
        if (!mask.contains(BodyMask.BODY)) {
            return mask.map(ReferenceAnatomy::withEmptyBands);
        }
        List<BodyMatch> best = bestMatches(mask, searched(seed));
        BodyMatch match = best.get(seed.at("slice").random().nextInt(best.size()));
        return CaseMask.generate(
                mask.depth(),
                z -> match.body().containsKey(z) ? match.fill(mask.slice(z), z) : withEmptyBands(mask.slice(z)));
    }

    /** Places a scan, with its outline, around the labels of a mask whose body is withheld. Only background changes. */
    public CaseMask surround(CaseMask mask, Seed seed) {
        SplittableRandom random = seed.at("placement").random();
        LabelMap frame = mask.slice(0);
        List<Placement> candidates = new ArrayList<>();
        for (ReferenceBody scan : searched(seed)) {
            double spare = scan.depth() - 1 - scan.stride() * (mask.depth() - 1);
            for (int i = 0; i < PLACEMENTS_PER_SCAN; i++) {
                // A case that is shorter than the scan, such as a single slice, may show any part of it.
                double first = spare * (spare > 0 ? random.nextDouble() : 0.5);
                var map = new SliceMap(first, scan.stride(), scan.depth());
                candidates.add(new Placement(scan, symmetry.sample(random), frame, map));
            }
        }
        Placement placement = Placement.around(mask, candidates);
        return CaseMask.generate(mask.depth(), z -> placement.fill(mask.slice(z), z));
    }

    /** The {@linkplain BodyShape#distance distance} from a mask's body to the most similar reference slice. */
    double distance(LabelMap mask) {
        return bestMatches(CaseMask.of(mask), scans).get(0).distance();
    }

    private List<ReferenceBody> searched(Seed seed) {
        return Arrays.stream(seed.at("scans").permutation(scans.size()))
                .limit(SEARCHED_SCANS)
                .mapToObj(scans::get)
                .toList();
    }

    private List<BodyMatch> bestMatches(CaseMask mask, List<ReferenceBody> searched) {
        List<BodyMatch> matches = new ArrayList<>();
        for (Dihedral turn : symmetry.symmetries()) {
            NavigableMap<Integer, BodyShape> body = new TreeMap<>();
            for (int z = 0; z < mask.depth(); z++) {
                if (mask.packed().get(z).contains(BodyMask.BODY)) {
                    body.put(z, new BodyShape(turn.of(mask.slice(z))));
                }
            }
            searched.forEach(scan -> matches.addAll(BodyMatch.all(scan, turn, body)));
        }
        matches.sort(Comparator.comparingDouble(BodyMatch::distance));
        return matches.subList(0, Math.min(CANDIDATES, matches.size()));
    }

    private static LabelMap withEmptyBands(LabelMap mask) {
        return LabelMap.adopt(mask.height(), mask.width(), mask.classes() + TissueBands.COUNT, mask.toArray());
    }
}
