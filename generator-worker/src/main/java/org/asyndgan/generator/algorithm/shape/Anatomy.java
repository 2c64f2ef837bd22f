package org.asyndgan.generator.algorithm.shape;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.asyndgan.base.LazyList;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.CaseMask;

/**
 * A sorting of the classes into organs and lesions, and which classes surround which in the real masks. Immutable.
 *
 * <p>Every labelled class that is not an organ is a lesion, including cells.
 */
final class Anatomy {
    private static final int SURVEYED_CASES = 48;

    /** A class lies within another if that has this share of its outline. */
    private static final double ENCLOSED = 0.8;

    final int classes;
    final boolean isVolume;

    /** The class of the body mask, or -1. */
    final int body;

    private final long[][] contacts;
    private final BitSet organs = new BitSet();

    /** Surveys the first cases, and further ones that have rare classes. */
    Anatomy(List<CaseMask> cases, boolean hasBody, Set<Integer> organs) {
        this.classes = cases.get(0).slice(0).classes();
        this.body = hasBody ? BodyMask.BODY : -1;
        this.contacts = new long[classes][classes];
        List<Integer> chosen = CaseChoice.covering(cases, SURVEYED_CASES);
        List<CaseMask> surveyed = new LazyList<>(chosen.size(), i -> cases.get(chosen.get(i)));
        this.isVolume = surveyed.stream().anyMatch(mask -> mask.depth() > 1);
        surveyed.forEach(mask -> countContacts(Voxels.of(mask)));
        organs.forEach(this.organs::set);
    }

    private void countContacts(Voxels mask) {
        for (int p = mask.width; p < mask.labels.length; p++) {
            touch(mask.labels[p], mask.labels[p - 1]);
            touch(mask.labels[p], mask.labels[p - mask.width]);
        }
    }

    private void touch(int one, int other) {
        if (one != other) {
            contacts[one][other]++;
            contacts[other][one]++;
        }
    }

    /** Whether a class is a labelled organ, which the body is not. */
    boolean isOrgan(int k) {
        return organs.get(k);
    }

    boolean isLesion(int k) {
        return k > 0 && k < classes && k != body && !isOrgan(k);
    }

    /** Removes a mask's lesions, and returns them largest first. Lesions of several classes stay whole. */
    List<Piece> cutPieces(Voxels mask) {
        return Piece.cutFrom(mask, this::isLesion);
    }

    /** Orders the classes of a lesion from the outermost to the innermost. */
    List<Integer> inwards(List<Integer> parts) {
        return parts.size() == 1
                ? parts
                : parts.stream()
                        .sorted(Comparator.comparingDouble(k -> -exposure(k)))
                        .toList();
    }

    /** Extends the body by one voxel around each organ that the real bodies enclose. A coarse body lacks details such as a chin. */
    void coverOrgans(Voxels mask) {
        BitSet enclosed = organs.stream()
                .filter(k -> share(k, other -> other > 0) > ENCLOSED)
                .collect(BitSet::new, BitSet::set, BitSet::or);
        for (int p = 0; p < mask.labels.length; p++) {
            if (mask.labels[p] > body && enclosed.get(mask.labels[p])) {
                mask.forNeighbours(p, next -> mask.labels[next] = (byte) Math.max(body, mask.labels[next]));
            }
        }
    }

    /** The organ that takes the place of a missing one because it encloses it, or 0. */
    int enclosing(int k) {
        return organs.stream()
                .filter(other -> share(k, one -> one == other) > ENCLOSED)
                .findFirst()
                .orElse(0);
    }

    private double exposure(int k) {
        return share(k, other -> !isLesion(other));
    }

    private double share(int k, IntPredicate isCounted) {
        long counted = IntStream.range(0, classes)
                .filter(isCounted)
                .mapToLong(other -> contacts[k][other])
                .sum();
        return counted / Math.max(1.0, (double) Arrays.stream(contacts[k]).sum());
    }
}
