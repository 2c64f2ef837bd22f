package org.asyndgan.imaging.output;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.imaging.image.ConnectedComponents;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.Resize;

/**
 * The slices of a user's mask for which images are generated: those nearest to the run's slices, and any other with a
 * structure that these would miss. The images of the remaining slices are interpolated.
 *
 * @param sources for each generated slice, its index in the user's mask, in ascending order
 * @param places for each generated slice, its index at the run's slice spacing
 */
record GeneratedSlices(List<Integer> sources, List<Integer> places) {

    /** Selects among slices that are {@code from} mm apart, for a run whose slices are {@code to} mm apart; 0 selects all. */
    static GeneratedSlices of(List<LabelMap> slices, double from, double to) {
        List<Integer> all = new LazyList<>(slices.size(), z -> z);
        List<Integer> regular = to > 0 ? Resize.slices(all, from, to) : all;
        var chosen = new GeneratedSlices(new ArrayList<>(), new ArrayList<>());
        for (int place = 0; place < regular.size(); place++) {
            int nearest = regular.get(place);
            int first = place == 0 ? 0 : Math.min(nearest, (regular.get(place - 1) + nearest) / 2 + 1);
            int last = place == regular.size() - 1 ? slices.size() - 1 : (nearest + regular.get(place + 1)) / 2;
            for (int z = first; z <= last; z++) {
                if (z == nearest || hasOwnStructure(slices.get(z), slices.get(nearest))) {
                    chosen.sources.add(z);
                    chosen.places.add(place);
                }
            }
        }
        return chosen;
    }

    /** Whether a slice has a connected structure of which less than a quarter overlaps its class in another slice. */
    private static boolean hasOwnStructure(LabelMap slice, LabelMap other) {
        var structures = new ConnectedComponents(slice);
        Map<Integer, Long> overlaps = IntStream.range(0, slice.size())
                .filter(p -> slice.at(p) > 0 && slice.at(p) == other.at(p))
                .boxed()
                .collect(Collectors.groupingBy(structures::at, Collectors.counting()));
        overlaps.entrySet().removeIf(overlap -> 4 * overlap.getValue() < structures.area(overlap.getKey()));
        return overlaps.size() < structures.count();
    }

    /** The image of slice z of the user's mask, from one image per generated slice. */
    FloatTensor image(List<FloatTensor> images, int z) {
        if (sources.contains(z)) {
            return images.get((sources.indexOf(z) + sources.lastIndexOf(z) + 1) / 2);
        }
        int above = -Collections.binarySearch(sources, z) - 1;
        if (above == 0 || above == sources.size()) {
            return images.get(Math.max(0, above - 1));
        }
        double weight = (double) (z - sources.get(above - 1)) / (sources.get(above) - sources.get(above - 1));
        return images.get(above - 1).times(1 - weight).plus(weight, images.get(above));
    }
}
