package org.asyndgan.lab.experiment;

import java.util.List;
import java.util.stream.IntStream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.imaging.dataset.TrainingSample;

/** Measures how much the neighbouring slices of volumes differ. */
final class SliceDifference {

    private static final int MAX_VOLUMES = 24;

    private SliceDifference() {}

    /** The mean absolute difference between a voxel and the one behind it, averaged over pairs of slices. */
    static double of(List<List<TrainingSample>> volumes) {
        return EvenlySpaced.of(volumes, MAX_VOLUMES).stream()
                .map(List::copyOf)
                .flatMap(volume -> IntStream.range(1, volume.size())
                        .mapToObj(z ->
                                volume.get(z).image().plus(-1, volume.get(z - 1).image())))
                .mapToDouble(step -> IntStream.range(0, step.size())
                        .mapToDouble(i -> Math.abs(step.at(i)))
                        .average()
                        .orElse(0))
                .average()
                .orElse(0);
    }
}
