package org.asyndgan.unet.region;

import java.util.List;
import java.util.Optional;
import org.asyndgan.runtime.checkpoint.NetworkFile;

/**
 * The part of the body that a U-Net's training volumes show, and where its organs lie in it.
 *
 * <p>Lengths are in mm, along slices, rows and columns. Positions are relative to a volume's origin, which is the mean of
 * the centroids of its organs. All figures are means over at least five volumes.
 *
 * @param spans what the volumes cover along each axis
 * @param organs at least one
 */
public record TrainedRegion(List<Span> spans, List<Organ> organs) {

    private static final String METADATA = "region";

    public TrainedRegion {
        spans = List.copyOf(spans);
        organs = List.copyOf(organs);
        if (spans.size() != Pieces.AXES || organs.isEmpty()) {
            throw new IllegalArgumentException("A region must have three axes and an organ");
        }
    }

    /** The region in a U-Net's file; empty if its training had no organs, or if an earlier release wrote it. */
    public static Optional<TrainedRegion> in(NetworkFile file) {
        return file.find(METADATA, TrainedRegion.class);
    }

    /** Adds a region, if there is one, to a U-Net's file. */
    public static NetworkFile stored(Optional<TrainedRegion> region, NetworkFile file) {
        return region.map(one -> file.with(METADATA, one)).orElse(file);
    }

    /**
     * An interval of one axis.
     *
     * @param from where a volume begins on average
     * @param min before which hardly any volume begins
     */
    public record Span(double min, double from, double to, double max) {

        public double length() {
            return to - from;
        }

        Span shifted(double distance) {
            return new Span(min + distance, from + distance, to + distance, max + distance);
        }
    }

    /**
     * One class that {@link OrganRule} takes for an organ.
     *
     * @param index of the class
     * @param volume in mm³
     * @param length the longest side of the box around its largest piece
     * @param spread the standard deviation of its voxels around the centre, over all volumes
     * @param isOnePiece whether it is so in every volume, apart from specks beside it
     * @param passesFirstSlice whether it is a tube that leaves the volumes there, as the spinal cord leaves a scan of the neck
     */
    public record Organ(
            int index,
            double volume,
            double length,
            List<Double> centre,
            List<Double> spread,
            boolean isOnePiece,
            boolean passesFirstSlice,
            boolean passesLastSlice) {

        public Organ {
            centre = List.copyOf(centre);
            spread = List.copyOf(spread);
            if (centre.size() != Pieces.AXES || spread.size() != Pieces.AXES) {
                throw new IllegalArgumentException("An organ must have three axes");
            }
        }
    }
}
