package org.asyndgan.discriminator.algorithm.denoiser;

import java.util.List;
import java.util.stream.IntStream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.protocol.RunSettings;

/** The two kinds of slices that are attacked separately, because a mean over both could hide that one is memorised. */
public enum SliceKind {
    LABELLED,
    /** The centre can address these too, by the body's outline and their height. Blank slices are not among them. */
    UNLABELLED;

    /** Chooses at most {@code max} evenly spaced slices of this kind. */
    public List<DraftSlice> among(RunSettings run, List<DraftSlice> slices, int max) {
        List<Integer> matching = IntStream.range(0, slices.size())
                .filter(i -> matches(run, slices.get(i).sample()))
                .boxed()
                .toList();
        return EvenlySpaced.of(matching, max).stream().map(slices::get).toList();
    }

    /** Like {@link #among}, but takes any slices if none is of this kind. */
    public List<DraftSlice> preferredAmong(RunSettings run, List<DraftSlice> slices, int max) {
        List<DraftSlice> matching = among(run, slices, max);
        return matching.isEmpty() ? EvenlySpaced.of(slices, max) : matching;
    }

    boolean isAmong(RunSettings run, List<DraftSlice> slices) {
        return slices.stream().anyMatch(slice -> matches(run, slice.sample()));
    }

    private boolean matches(RunSettings run, TrainingSample sample) {
        boolean hasLabel = DenoiserData.hasLabel(run, sample.labels());
        return this == LABELLED ? hasLabel : !hasLabel && !isBlank(sample.image());
    }

    private static boolean isBlank(FloatTensor image) {
        int plane = image.size() / image.dim(0);
        return IntStream.range(0, image.size()).allMatch(i -> image.at(i) == image.at(i - i % plane));
    }
}
