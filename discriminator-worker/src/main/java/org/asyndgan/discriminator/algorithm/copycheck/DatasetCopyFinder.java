package org.asyndgan.discriminator.algorithm.copycheck;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.protocol.RunSettings;

/**
 * Searches all of a site's training images for the one that a sample of a finished data set copies. Immutable.
 *
 * <p>The generator stretches the draft of a volume to the body of its new mask, and would stretch a memorised patient too.
 * In such a run, the images are therefore compared a second time, each cropped to its own tissue.
 */
public final class DatasetCopyFinder {

    private static final Resize GRID = new Resize(GreyGrid.SIDE, GreyGrid.SIDE);

    /** Tissue that spans less of its image's side has too little detail to be enlarged; it would match by chance. */
    private static final double MIN_EXTENT = 0.3;

    private final CopyFinder inPlace;
    private final Optional<CopyFinder> stretched;

    public DatasetCopyFinder(RunSettings run, SharedMasks masks) {
        var size = ComparedSize.whole(GreyGrid.SIDE);
        this.inPlace = new CopyFinder(run, masks, size, masks.cached(id -> onGrid(unhidden(masks.clearedSample(id)))));
        this.stretched = run.geometry().cropsDrafts()
                ? Optional.of(
                        new CopyFinder(run, masks, size, masks.cached(id -> tissueOf(unhidden(masks.draftSample(id))))))
                : Optional.empty();
    }

    /** Returns the real image that a whole sample copies, if any. */
    public Optional<CopyAlarm> findCopy(TrainingSample sample) {
        return findCopies(List.of(sample)).getFirst();
    }

    /** The same for each of many samples, which is faster. It reads each once, and keeps 32 KiB per channel of it. */
    public List<Optional<CopyAlarm>> findCopies(List<TrainingSample> samples) {
        record Grids(TrainingSample whole, Optional<TrainingSample> tissue) {}
        List<Grids> grids = IntStream.range(0, samples.size())
                .parallel()
                .mapToObj(samples::get)
                .map(sample -> new Grids(onGrid(sample), stretched.map(_ -> tissueOf(sample))))
                .toList();
        List<Optional<CopyAlarm>> copies =
                inPlace.datasetCopies(grids.stream().map(Grids::whole).toList());
        if (stretched.isEmpty()) {
            return copies;
        }
        List<Optional<CopyAlarm>> ofTissue = stretched
                .get()
                .datasetCopies(
                        grids.stream().map(one -> one.tissue().orElseThrow()).toList());
        return IntStream.range(0, copies.size())
                .mapToObj(i -> copies.get(i).or(() -> ofTissue.get(i)))
                .toList();
    }

    /** Whether most real images are too empty to be compared, so that their copies would be missed. */
    public boolean skipsMostImages() {
        return inPlace.skipsMostImages();
    }

    /** A data set's images show their unannotated parts too, so none of a real image may be hidden. */
    private static TrainingSample unhidden(TrainingSample real) {
        return new TrainingSample(real.image(), real.labels());
    }

    private static TrainingSample onGrid(TrainingSample sample) {
        return sample.transformed(GRID::of, GRID::of);
    }

    /** Stretches the box around the tissue to the grid. With too little tissue, the image is black, and so matches nothing. */
    private static TrainingSample tissueOf(TrainingSample sample) {
        FloatTensor image = sample.image();
        return onGrid(BodyMask.boxOfTissue(image)
                .filter(box -> Math.min(box.height(), box.width()) >= MIN_EXTENT * image.dim(1))
                .map(box -> sample.transformed(box::of, box::of))
                .orElseGet(() -> sample.withImage(FloatTensor.generate(i -> -1, image.shape()))));
    }
}
