package org.asyndgan.unet.region;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.protocol.RunSettings;

/** A mask made of cuboids, with voxels of 4 x 2 x 2 mm. */
record Drawing(int slices, int side, List<Cuboid> cuboids) {

    static final int CLASSES = 5;

    /** The line of a run's profile for a class that is alike in all patients. */
    static final String REGULAR = "size=12~1 width=12~1 x=0.5~0.02 y=0.5~0.02";

    Drawing(int slices, int side, Cuboid... cuboids) {
        this(slices, side, List.of(cuboids));
    }

    /** A run on volumes whose classes 1, 2 and so on have these profiles. */
    static RunSettings run(List<String> names, String... profiles) {
        return RunSettings.DEFAULT
                .with(Map.of("image.plane", "AXIAL", "image.size", 32, "image.spacing", 2.0, "image.sliceSpacing", 4.0))
                .with(Map.of(
                        "image.labels",
                        IntStream.rangeClosed(0, profiles.length).boxed().toList(),
                        "image.classNames",
                        names,
                        "image.classProfiles",
                        IntStream.range(0, profiles.length)
                                .mapToObj(i -> (i + 1) + ": " + profiles[i])
                                .toList()));
    }

    Drawing with(Cuboid... more) {
        return new Drawing(
                slices,
                side,
                Stream.concat(cuboids.stream(), Arrays.stream(more)).toList());
    }

    /** Puts it into a larger volume, at this slice, row and column. */
    Drawing placed(int allSlices, int wholeSide, int z, int y, int x) {
        return new Drawing(
                allSlices,
                wholeSide,
                cuboids.stream()
                        .map(one -> new Cuboid(one.k, one.z + z, one.y + y, one.x + x, one.depth, one.side))
                        .toList());
    }

    LabelMap stacked() {
        return LabelMap.generate(
                slices * side,
                side,
                CLASSES,
                p -> cuboids.stream()
                        .filter(one -> one.contains(p / side / side, p / side % side, p % side))
                        .mapToInt(Cuboid::k)
                        .findFirst()
                        .orElse(0));
    }

    CaseMask mask() {
        LabelMap stacked = stacked();
        return CaseMask.generate(slices, z -> stacked.slice(z, side));
    }

    RegionMask cleaned(TrainedRegion region) {
        return MaskCleanup.of(region, stacked(), slices, new double[] {4, 2, 2});
    }

    /** Of class k, from its first corner. */
    record Cuboid(int k, int z, int y, int x, int depth, int side) {

        boolean contains(int slice, int row, int column) {
            return slice >= z && slice < z + depth && row >= y && row < y + side && column >= x && column < x + side;
        }
    }
}
