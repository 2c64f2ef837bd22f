package org.asyndgan.unet.region;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.imaging.image.ConnectedComponents;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.mask.Extent;

/** The connected components of a volume's mask, in mm from its first corner. The axes are slices, rows and columns. */
final class Pieces {

    static final int AXES = 3;

    private final ConnectedComponents components;
    private final int[] size;
    private final double[] spacing;
    private final Map<Integer, List<Piece>> byClass;

    /** Takes a mask [slices · H, W], and the distances along the axes. */
    Pieces(LabelMap mask, int slices, double[] spacing) {
        this.components = new ConnectedComponents(mask, slices);
        this.size = new int[] {slices, mask.height() / slices, mask.width()};
        this.spacing = spacing.clone();
        List<Extent> extents =
                Stream.generate(Extent::new).limit(components.count()).toList();
        for (int p = 0; p < mask.size(); p++) {
            if (components.at(p) > 0) {
                extents.get(components.at(p) - 1).add(index(p, 0), index(p, 1), index(p, 2));
            }
        }
        this.byClass = IntStream.rangeClosed(1, components.count())
                .mapToObj(number -> new Piece(number, extents.get(number - 1)))
                .sorted(Comparator.comparingDouble(Piece::volume).reversed())
                .collect(Collectors.groupingBy(piece -> components.classOf(piece.number)));
    }

    /** The pieces of a class, the largest first. */
    List<Piece> of(int k) {
        return byClass.getOrDefault(k, List.of());
    }

    /** The number of the piece at a position of the mask; 0 for the background. */
    int numberAt(int position) {
        return components.at(position);
    }

    /** The centre of the voxel at a position of the mask. */
    double coordinate(int position, int axis) {
        return (index(position, axis) + 0.5) * spacing[axis];
    }

    private int index(int position, int axis) {
        return switch (axis) {
            case 0 -> position / (size[1] * size[2]);
            case 1 -> position / size[2] % size[1];
            default -> position % size[2];
        };
    }

    /** The extent of the whole volume. */
    double length(int axis) {
        return size[axis] * spacing[axis];
    }

    double voxelVolume() {
        return spacing[0] * spacing[1] * spacing[2];
    }

    /** One component. */
    final class Piece {

        private final int number;
        private final Extent extent;

        private Piece(int number, Extent extent) {
            this.number = number;
            this.extent = extent;
        }

        int number() {
            return number;
        }

        double volume() {
            return extent.count() * voxelVolume();
        }

        double from(int axis) {
            return extent.min(axis) * spacing[axis];
        }

        double to(int axis) {
            return (extent.min(axis) + extent.length(axis)) * spacing[axis];
        }

        double centre(int axis) {
            return extent.centre(axis) * spacing[axis];
        }

        double spread(int axis) {
            return extent.spread(axis) * spacing[axis];
        }

        /** The longest side of its bounding box. */
        double length() {
            return IntStream.range(0, AXES)
                    .mapToDouble(axis -> to(axis) - from(axis))
                    .max()
                    .orElseThrow();
        }

        /** The distance between the bounding boxes. */
        double gapTo(Piece other) {
            double squares = 0;
            for (int axis = 0; axis < AXES; axis++) {
                squares += Math.pow(gapTo(other, axis), 2);
            }
            return Math.sqrt(squares);
        }

        double gapTo(Piece other, int axis) {
            return Math.max(0, Math.max(from(axis) - other.to(axis), other.from(axis) - to(axis)));
        }
    }
}
