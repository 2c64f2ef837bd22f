package org.asyndgan.lab.attack;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.copycheck.DatasetCopyFinder;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.DraftGrid;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunSettings;

/**
 * Both error rates of one site's search of a finished data set, measured as in a {@link CopyCheckTrial}.
 *
 * @param isStretched whether each copy is a real draft that is stretched to the body of another mask
 * @param falseAlarms how many of the strangers' images are taken for copies
 * @param copiesFound of {@link PlantedCopies#COUNT}
 */
record DatasetSearchTrial(boolean isStretched, int strangers, long falseAlarms, long copiesFound) {

    static DatasetSearchTrial of(
            RunSettings run,
            PlantedCopies planted,
            List<SharedMasks> others,
            int strangersPerSite,
            boolean isStretched) {
        SharedMasks site = planted.site();
        DatasetCopyFinder finder = new DatasetCopyFinder(run, site);
        List<Boolean> alarms = others.stream()
                .flatMap(other -> EvenlySpaced.of(other.ids(), strangersPerSite).stream()
                        .map(id -> isCopy(finder, other.clearedSample(id).image())))
                .toList();
        var random = new SplittableRandom(run.seed());
        long found = IntStream.range(0, PlantedCopies.COUNT)
                .mapToObj(i -> isStretched
                        ? stretched(site, planted.source(i), planted.source(i + 1))
                        : PlantedCopies.disguised(
                                Dihedral.LEFT_RIGHT.of(
                                        site.clearedSample(planted.source(i)).image()),
                                random))
                .filter(copy -> isCopy(finder, copy))
                .count();
        return new DatasetSearchTrial(
                isStretched,
                alarms.size(),
                alarms.stream().filter(alarm -> alarm).count(),
                found);
    }

    private static FloatTensor stretched(SharedMasks site, String source, String target) {
        DraftGrid grid = site.draftGrid(new MaskUse(target, 0));
        return grid.enlarged(
                site.draftSample(source).image(),
                Crop.whole(site.wholeSample(target).labels()),
                /* isPaddingBlack= */ true);
    }

    List<String> row() {
        return Stream.of(
                        isStretched ? "data set, stretched" : "data set",
                        strangers,
                        falseAlarms,
                        copiesFound,
                        "",
                        "",
                        "")
                .map(Object::toString)
                .toList();
    }

    private static boolean isCopy(DatasetCopyFinder finder, FloatTensor image) {
        LabelMap noLabels = LabelMap.generate(image.dim(1), image.dim(2), 2, p -> 0);
        return finder.findCopy(new TrainingSample(image, noLabels)).isPresent();
    }
}
