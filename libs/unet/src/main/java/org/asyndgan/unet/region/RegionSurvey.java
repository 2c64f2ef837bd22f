package org.asyndgan.unet.region;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.PatientMinimum;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.Frame;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.unet.region.Pieces.Piece;
import org.asyndgan.unet.region.TrainedRegion.Organ;
import org.asyndgan.unet.region.TrainedRegion.Span;

/** Measures the {@link TrainedRegion} of some training masks. */
public final class RegionSurvey {

    private static final int MAX_VOLUMES = 100;

    /** An organ that fewer of the volumes have is not annotated in them. */
    private static final double MIN_HAVING = 0.9;

    /** Annotations have specks beside their organs, of less than this share. */
    private static final double MAX_SPECK = 0.05;

    /** How far a volume's end may be from the mean: in standard deviations, and at least as a share of its length. */
    private static final double MARGIN_DEVIATIONS = 2.5;

    private static final double MIN_MARGIN = 0.1;

    /** A tube leaves the region if this share of the volumes ends in it. New masks often end it a slice too early. */
    private static final double MIN_LEAVING = 0.25;

    /** Of its length to its width. */
    private static final double MIN_TUBE_RATIO = 5;

    private static final MathContext DIGITS = new MathContext(4);

    private RegionSurvey() {}

    /**
     * Returns the region; empty unless the run has organs, and at least five of the masks have them all.
     *
     * @param masks volumes on the run's grid, with or without a body; only requested if the run has organs
     */
    public static Optional<TrainedRegion> of(RunSettings run, Supplier<List<CaseMask>> masks) {
        List<Integer> candidates = OrganRule.organsOf(run);
        if (candidates.isEmpty()) {
            return Optional.empty();
        }
        List<Measured> all = EvenlySpaced.of(masks.get(), MAX_VOLUMES).stream()
                .map(mask -> Measured.of(piecesOf(run, mask), candidates))
                .toList();
        List<Integer> organs = candidates.stream()
                .filter(k -> share(all, one -> one.classes.containsKey(k)) >= MIN_HAVING)
                .toList();
        List<Measured> volumes = all.stream()
                .filter(one -> one.classes.keySet().containsAll(organs))
                .toList();
        if (organs.isEmpty() || !PatientMinimum.isMetBy(volumes.size())) {
            return Optional.empty();
        }
        return Optional.of(new TrainedRegion(
                perAxis(axis -> span(volumes, organs, axis)),
                organs.stream().map(k -> organ(volumes, organs, k)).toList()));
    }

    private static Pieces piecesOf(RunSettings run, CaseMask mask) {
        Frame frame = mask.frame();
        int classes = run.classTable().classes();
        int area = frame.height() * frame.width();
        byte[] stacked = new byte[mask.depth() * area];
        for (int z = 0; z < mask.depth(); z++) {
            LabelMap slice = frame.inside(mask.slice(z));
            LabelMap labels = slice.classes() > classes ? BodyMask.removed(slice) : slice;
            System.arraycopy(labels.toArray(), 0, stacked, z * area, area);
        }
        RunSettings.ImageSettings image = run.image();
        return new Pieces(
                LabelMap.adopt(mask.depth() * frame.height(), frame.width(), classes, stacked),
                mask.depth(),
                new double[] {image.sliceSpacing(), image.spacing(), image.spacing()});
    }

    private static Span span(List<Measured> volumes, List<Integer> organs, int axis) {
        ToDoubleFunction<Measured> from = one -> -one.origin(organs, axis);
        ToDoubleFunction<Measured> to = one -> one.lengths.get(axis) - one.origin(organs, axis);
        double least = MIN_MARGIN * mean(volumes, one -> one.lengths.get(axis));
        return new Span(
                rounded(mean(volumes, from) - Math.max(least, MARGIN_DEVIATIONS * deviation(volumes, from))),
                rounded(mean(volumes, from)),
                rounded(mean(volumes, to)),
                rounded(mean(volumes, to) + Math.max(least, MARGIN_DEVIATIONS * deviation(volumes, to))));
    }

    private static Organ organ(List<Measured> volumes, List<Integer> organs, int k) {
        List<Shape> shapes = volumes.stream().map(one -> one.classes.get(k)).toList();
        List<ToDoubleFunction<Measured>> centres =
                perAxis(axis -> one -> one.classes.get(k).centre.get(axis) - one.origin(organs, axis));
        double length = mean(shapes, Shape::length);
        boolean isTube = length >= MIN_TUBE_RATIO * Math.sqrt(mean(shapes, Shape::volume) / length);
        return new Organ(
                k,
                rounded(mean(shapes, Shape::volume)),
                rounded(length),
                perAxis(axis -> rounded(mean(volumes, centres.get(axis)))),
                perAxis(axis -> rounded(Math.hypot(
                        Math.sqrt(mean(shapes, one -> one.variance.get(axis))),
                        deviation(volumes, centres.get(axis))))),
                shapes.stream().allMatch(Shape::isOnePiece),
                isTube && share(shapes, Shape::isInFirstSlice) >= MIN_LEAVING,
                isTube && share(shapes, Shape::isInLastSlice) >= MIN_LEAVING);
    }

    private static <T> List<T> perAxis(IntFunction<T> value) {
        return IntStream.range(0, Pieces.AXES).mapToObj(value).toList();
    }

    private static <T> double mean(List<T> all, ToDoubleFunction<T> value) {
        return all.stream().mapToDouble(value).average().orElse(0);
    }

    private static <T> double deviation(List<T> all, ToDoubleFunction<T> value) {
        double mean = mean(all, value);
        return Math.sqrt(mean(all, one -> Math.pow(value.applyAsDouble(one) - mean, 2)));
    }

    private static <T> double share(List<T> all, Predicate<T> isCounted) {
        return mean(all, one -> isCounted.test(one) ? 1 : 0);
    }

    private static double rounded(double value) {
        return BigDecimal.valueOf(value).round(DIGITS).doubleValue();
    }

    /** One volume, without its voxels. */
    private record Measured(List<Double> lengths, Map<Integer, Shape> classes) {

        static Measured of(Pieces pieces, List<Integer> candidates) {
            return new Measured(
                    perAxis(pieces::length),
                    candidates.stream()
                            .filter(k -> !pieces.of(k).isEmpty())
                            .collect(Collectors.toMap(k -> k, k -> Shape.of(pieces.of(k), pieces.length(0)))));
        }

        double origin(List<Integer> organs, int axis) {
            return mean(organs, k -> classes.get(k).centre.get(axis));
        }
    }

    /** All pieces of one class in one volume. */
    private record Shape(
            double volume,
            double length,
            List<Double> centre,
            List<Double> variance,
            boolean isOnePiece,
            boolean isInFirstSlice,
            boolean isInLastSlice) {

        static Shape of(List<Piece> pieces, double end) {
            Piece largest = pieces.getFirst();
            List<Double> centre = perAxis(axis -> meanByVolume(pieces, piece -> piece.centre(axis)));
            return new Shape(
                    pieces.stream().mapToDouble(Piece::volume).sum(),
                    largest.length(),
                    centre,
                    perAxis(axis -> meanByVolume(
                            pieces,
                            piece -> Math.pow(piece.spread(axis), 2)
                                    + Math.pow(piece.centre(axis) - centre.get(axis), 2))),
                    pieces.stream().skip(1).allMatch(piece -> isSpeck(piece, largest)),
                    pieces.stream().anyMatch(piece -> piece.from(0) == 0),
                    pieces.stream().anyMatch(piece -> piece.to(0) == end));
        }

        private static boolean isSpeck(Piece piece, Piece largest) {
            return piece.volume() < MAX_SPECK * largest.volume()
                    && piece.gapTo(largest) <= MaskCleanup.MAX_GAP * largest.length();
        }

        private static double meanByVolume(List<Piece> pieces, ToDoubleFunction<Piece> value) {
            return mean(pieces, piece -> piece.volume() * value.applyAsDouble(piece)) / mean(pieces, Piece::volume);
        }
    }
}
