package org.asyndgan.imaging.image;

import java.util.List;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * The mask of a whole case, compressed.
 *
 * @param packed the evenly spaced slices of a volume in order, all of one shape; a picture has a single slice
 */
public record CaseMask(List<PackedLabels> packed) {

    public CaseMask {
        packed = List.copyOf(packed);
        if (packed.isEmpty()) {
            throw new IllegalArgumentException("A case must have at least one slice");
        }
    }

    public static CaseMask of(LabelMap picture) {
        return generate(1, z -> picture);
    }

    public static CaseMask generate(int depth, IntFunction<LabelMap> slice) {
        return new CaseMask(
                IntStream.range(0, depth).mapToObj(slice).map(PackedLabels::of).toList());
    }

    /** The number of slices. */
    public int depth() {
        return packed.size();
    }

    /** Decodes a slice. */
    public LabelMap slice(int z) {
        return packed.get(z).unpack();
    }

    /** Applies the same change to every slice. */
    public CaseMask map(UnaryOperator<LabelMap> change) {
        return generate(depth(), z -> change.apply(slice(z)));
    }

    /** Whether any voxel has this class. */
    public boolean contains(int classIndex) {
        return packed.stream().anyMatch(slice -> slice.contains(classIndex));
    }
}
