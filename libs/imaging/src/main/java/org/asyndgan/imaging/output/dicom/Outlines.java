package org.asyndgan.imaging.output.dicom;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.DoubleStream;

/**
 * Traces the borders of a binary image, as marching squares does.
 *
 * <p>Each outline runs through the middles of the edges between marked and unmarked pixels, so it passes no pixel centre, and
 * filling all outlines by the even-odd rule restores the image. Pixels that touch only at a corner get separate outlines.
 */
final class Outlines {

    /** Up, right, down and left: the sides of a pixel, clockwise. */
    private static final int[] DX = {0, 1, 0, -1};

    private static final int[] DY = {-1, 0, 1, 0};

    private final BitSet marked;
    private final int width;
    private final int height;

    /** The pixels whose upper edge is part of an outline that was traced. Every outline has such an edge. */
    private final BitSet traced = new BitSet();

    private Outlines(BitSet marked, int width, int height) {
        this.marked = marked;
        this.width = width;
        this.height = height;
    }

    /** Returns each outline of row-major pixels as the columns and rows of its corners, [corners · 2]. */
    static List<double[]> of(BitSet marked, int width, int height) {
        var outlines = new Outlines(marked, width, height);
        List<double[]> all = new ArrayList<>();
        marked.stream().forEach(p -> {
            if (!outlines.traced.get(p) && !outlines.has(p % width, p / width - 1)) {
                all.add(withoutStraightPoints(outlines.trace(p % width, p / width)));
            }
        });
        return all;
    }

    private boolean has(int x, int y) {
        return x >= 0 && y >= 0 && x < width && y < height && marked.get(y * width + x);
    }

    private double[] trace(int startX, int startY) {
        DoubleStream.Builder points = DoubleStream.builder();
        int x = startX;
        int y = startY;
        int side = 0;
        do {
            if (side == 0) {
                traced.set(y * width + x);
            }
            points.add(x + DX[side] / 2.0).add(y + DY[side] / 2.0);
            int ahead = (side + 1) % 4;
            if (!has(x + DX[ahead], y + DY[ahead])) {
                side = ahead;
            } else {
                x += DX[ahead];
                y += DY[ahead];
                if (has(x + DX[side], y + DY[side])) {
                    x += DX[side];
                    y += DY[side];
                    side = (side + 3) % 4;
                }
            }
        } while (x != startX || y != startY || side != 0);
        return points.build().toArray();
    }

    private static double[] withoutStraightPoints(double[] points) {
        DoubleStream.Builder corners = DoubleStream.builder();
        for (int at = 0; at < points.length; at += 2) {
            int before = Math.floorMod(at - 2, points.length);
            int after = (at + 2) % points.length;
            double turn = (points[at] - points[before]) * (points[after + 1] - points[at + 1])
                    - (points[at + 1] - points[before + 1]) * (points[after] - points[at]);
            if (turn != 0) {
                corners.add(points[at]).add(points[at + 1]);
            }
        }
        return corners.build().toArray();
    }
}
