package org.asyndgan.lab.attack;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.copycheck.CopyFinder;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.protocol.RunSettings;

/**
 * Both error rates of one site's search of a finished data set, measured as in a {@link CopyCheckTrial}.
 *
 * @param falseAlarms how many of the strangers' images are taken for copies
 * @param copiesFound of {@link PlantedCopies#COUNT}
 */
record DatasetSearchTrial(int strangers, long falseAlarms, long copiesFound) {

    static DatasetSearchTrial of(
            RunSettings run, PlantedCopies planted, List<SharedMasks> others, int strangersPerSite) {
        SharedMasks site = planted.site();
        CopyFinder finder = CopyFinder.forDataset(run, site);
        List<Boolean> alarms = others.stream()
                .flatMap(other -> EvenlySpaced.of(other.ids(), strangersPerSite).stream()
                        .map(id -> isCopy(finder, other.clearedSample(id).image())))
                .toList();
        var random = new SplittableRandom(run.seed());
        long found = IntStream.range(0, PlantedCopies.COUNT)
                .mapToObj(i -> site.clearedSample(planted.source(i)).image())
                .map(image -> PlantedCopies.disguised(Dihedral.LEFT_RIGHT.of(image), random))
                .filter(copy -> isCopy(finder, copy))
                .count();
        return new DatasetSearchTrial(
                alarms.size(), alarms.stream().filter(alarm -> alarm).count(), found);
    }

    List<String> row() {
        return Stream.of("data set", strangers, falseAlarms, copiesFound, "", "", "")
                .map(Object::toString)
                .toList();
    }

    private static boolean isCopy(CopyFinder finder, FloatTensor image) {
        LabelMap noLabels = LabelMap.generate(image.dim(1), image.dim(2), 2, p -> 0);
        return finder.findCopy(new TrainingSample(image, noLabels)).isPresent();
    }
}
