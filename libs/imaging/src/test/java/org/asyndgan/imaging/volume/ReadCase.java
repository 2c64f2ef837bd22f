package org.asyndgan.imaging.volume;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.image.RawImage;

/** The first channel and the labels of the case in a folder with images and labels. */
@SuppressWarnings("ArrayRecordComponent") // never compared
record ReadCase(int slices, int height, int width, float[][] images, int[][] labels, List<String> remarks) {

    static ReadCase of(Path folder, Optional<Plane> plane) {
        Slices slices = Slices.read(Listing.of(folder.resolve("images")), plane);
        RawImage tall = slices.labels(Listing.of(folder.resolve("labels")).get(0), Map.of());
        int area = slices.height() * slices.width();
        int[][] labels = new int[slices.count()][];
        Arrays.setAll(
                labels,
                z -> IntStream.range(z * area, (z + 1) * area).map(tall::at).toArray());
        return new ReadCase(
                slices.count(),
                slices.height(),
                slices.width(),
                slices.channels().get(0),
                labels,
                slices.remarks());
    }
}
