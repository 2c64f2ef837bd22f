package org.asyndgan.unet.region;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.unet.region.Pieces.Piece;
import org.asyndgan.unet.region.RegionSearch.Match;
import org.asyndgan.unet.region.TrainedRegion.Organ;
import org.asyndgan.unet.region.TrainedRegion.Span;

/**
 * Removes the parts of a predicted mask that cannot belong to an organ of the {@link TrainedRegion}. No other class changes.
 *
 * <p>An organ of one piece keeps the piece at its place, which need not be the largest, and the large pieces beside that,
 * because an artefact can split it. An organ of several pieces keeps all that reach into the region. A tube that
 * leaves the region looks much the same beyond it, and is followed there. Any other organ is cut off at the region's end.
 *
 * <p>The only organ of a network has no others to confirm its place, so it keeps every piece that could be the organ.
 */
public final class MaskCleanup {

    /** The widest gap within an organ, as a share of its length. */
    static final double MAX_GAP = 0.25;

    /** The same where it is followed beyond the region, as a share of the region's length. */
    private static final double MAX_FOLLOWED_GAP = 1.0 / 3;

    /** A further piece of an organ is a stray one if it has less than this share of the main piece. */
    private static final double MIN_PART = 0.1;

    /** The least {@linkplain RegionSearch fit} of a region. One of two organs must not reach it. */
    private static final double MIN_FIT = 0.55;

    /** A piece with this share of an organ's usual volume could be that organ. */
    private static final double MIN_RIVAL = 0.25;

    private final LabelMap mask;
    private final Pieces pieces;
    private final List<Span> place;

    /** The numbers of the stray pieces. */
    private final BitSet strays = new BitSet();

    private final List<Integer> displaced = new ArrayList<>();

    /** By class, where it may begin and end across the slices. */
    private final double[] from;

    private final double[] to;

    private MaskCleanup(LabelMap mask, Pieces pieces, List<Span> place) {
        this.mask = mask;
        this.pieces = pieces;
        this.place = place;
        this.from = new double[mask.classes()];
        this.to = new double[mask.classes()];
        Arrays.fill(to, Double.POSITIVE_INFINITY);
    }

    /**
     * Finds the region in a mask, and cleans the mask if it is there.
     *
     * @param mask class indices, [slices · H, W], in the plane of the training
     * @param spacing the distances between slices, rows and columns, in mm
     */
    public static RegionMask of(TrainedRegion region, LabelMap mask, int slices, double[] spacing) {
        var pieces = new Pieces(mask, slices, spacing);
        boolean isLarger = IntStream.range(0, Pieces.AXES).anyMatch(axis -> exceeds(pieces, region.spans(), axis));
        var search = new RegionSearch(region, mask, pieces);
        Optional<Match> found = search.best().filter(match -> match.fit() >= MIN_FIT);
        if (found.isEmpty()) {
            return new RegionMask.Missed(mask, isLarger);
        }
        Match match = found.get();
        var cleanup = new MaskCleanup(
                mask,
                pieces,
                IntStream.range(0, Pieces.AXES)
                        .mapToObj(axis ->
                                region.spans().get(axis).shifted(match.origin().get(axis)))
                        .toList());
        for (Organ organ : region.organs()) {
            List<Piece> kept = cleanup.piecesOf(organ, search.mainPiece(organ, match));
            if (region.organs().size() == 1) {
                cleanup.keep(organ, piece -> kept.contains(piece) || piece.volume() >= MIN_RIVAL * organ.volume());
            } else {
                cleanup.keep(organ, kept::contains);
                cleanup.limit(organ, kept);
            }
        }
        return cleanup.apply(region, isLarger);
    }

    private static boolean exceeds(Pieces pieces, List<Span> spans, int axis) {
        return pieces.length(axis) > spans.get(axis).max() - spans.get(axis).min();
    }

    private List<Piece> piecesOf(Organ organ, Optional<Piece> main) {
        return organ.isOnePiece()
                ? main.map(piece -> joinedTo(piece, organ)).orElse(List.of())
                : pieces.of(organ.index()).stream()
                        .filter(piece -> reachesIn(piece, organ))
                        .toList();
    }

    private void keep(Organ organ, Predicate<Piece> isKept) {
        List<Piece> all = pieces.of(organ.index());
        all.forEach(piece -> strays.set(piece.number(), !isKept.test(piece)));
        if (!all.isEmpty()
                && strays.get(all.getFirst().number())
                && all.getFirst().volume() >= MIN_RIVAL * organ.volume()) {
            displaced.add(organ.index());
        }
    }

    /** An end that the network has found within the margin is better than the mean one, so that stays. */
    private void limit(Organ organ, List<Piece> kept) {
        if (!exceeds(pieces, place, 0)) {
            return;
        }
        Span span = place.getFirst();
        if (!organ.passesFirstSlice() && kept.stream().anyMatch(piece -> piece.from(0) < span.min())) {
            from[organ.index()] = span.from();
        }
        if (!organ.passesLastSlice() && kept.stream().anyMatch(piece -> piece.to(0) > span.max())) {
            to[organ.index()] = span.to();
        }
    }

    private List<Piece> joinedTo(Piece main, Organ organ) {
        List<Piece> joined = new ArrayList<>(List.of(main));
        var isJoined = new BitSet();
        isJoined.set(main.number());
        for (int i = 0; i < joined.size(); i++) {
            for (Piece other : pieces.of(organ.index())) {
                if (!isJoined.get(other.number()) && belongsTo(other, joined.get(i), main, organ)) {
                    isJoined.set(other.number());
                    joined.add(other);
                }
            }
        }
        return joined;
    }

    private boolean belongsTo(Piece piece, Piece member, Piece main, Organ organ) {
        boolean continuesIt = (organ.passesFirstSlice() && piece.to(0) <= Math.min(member.from(0), main.from(0)))
                || (organ.passesLastSlice() && piece.from(0) >= Math.max(member.to(0), main.to(0)));
        double gap = piece.gapTo(member);
        // A tube goes on within 45 degrees of the axis across the slices, give or take its own width.
        boolean isAhead = Math.hypot(piece.gapTo(member, 1), piece.gapTo(member, 2))
                <= piece.gapTo(member, 0) + Math.sqrt(organ.volume() / organ.length());
        return continuesIt
                ? isAhead && gap <= MAX_FOLLOWED_GAP * place.getFirst().length()
                : gap <= MAX_GAP * organ.length() && piece.volume() >= MIN_PART * main.volume();
    }

    private boolean reachesIn(Piece piece, Organ organ) {
        return IntStream.range(0, Pieces.AXES)
                .filter(axis -> exceeds(pieces, place, axis))
                .allMatch(axis -> (piece.to(axis) > place.get(axis).min() || (axis == 0 && organ.passesFirstSlice()))
                        && (piece.from(axis) < place.get(axis).max() || (axis == 0 && organ.passesLastSlice())));
    }

    private RegionMask apply(TrainedRegion region, boolean isLarger) {
        byte[] cleaned = mask.toArray();
        var cut = new BitSet();
        var outside = new BitSet();
        // A tube goes on even where the network has lost it.
        region.organs().stream()
                .filter(organ -> (organ.passesFirstSlice() && place.getFirst().min() > 0)
                        || (organ.passesLastSlice() && place.getFirst().max() < pieces.length(0)))
                .forEach(organ -> outside.set(organ.index()));
        for (int p = 0; p < cleaned.length; p++) {
            int k = mask.at(p);
            if (k == 0 || strays.get(pieces.numberAt(p))) {
                cleaned[p] = 0;
            } else if (pieces.coordinate(p, 0) < from[k] || pieces.coordinate(p, 0) > to[k]) {
                cleaned[p] = 0;
                cut.set(k);
            } else if (!outside.get(k) && isOutside(p)) {
                outside.set(k);
            }
        }
        return new RegionMask.Found(
                LabelMap.adopt(mask.height(), mask.width(), mask.classes(), cleaned),
                place,
                isLarger,
                List.copyOf(displaced),
                cut.stream().boxed().toList(),
                outside.stream().boxed().toList());
    }

    private boolean isOutside(int position) {
        for (int axis = 0; axis < Pieces.AXES; axis++) {
            double at = pieces.coordinate(position, axis);
            if (at < place.get(axis).min() || at > place.get(axis).max()) {
                return true;
            }
        }
        return false;
    }
}
