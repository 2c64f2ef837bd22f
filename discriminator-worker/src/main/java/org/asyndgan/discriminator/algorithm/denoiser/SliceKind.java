package org.asyndgan.discriminator.algorithm.denoiser;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.protocol.RunSettings;

/** The two kinds of slices that are attacked separately, because a mean over both could hide that one is memorised. */
public enum SliceKind {
    LABELLED,

    /** The centre can address these too, by the body's outline and their height. Blank slices are not among them. */
    UNLABELLED;

    /** Chooses at most {@code max} evenly spaced slices of this kind, given their mask ids. */
    public List<DraftSlice> among(DraftSlices slices, List<String> ids, int max) {
        return slices.real(
                EvenlySpaced.of(ids.stream().filter(id -> matches(slices, id)).toList(), max));
    }

    /** Like {@link #among}, but takes any slices if none is of this kind. */
    public List<DraftSlice> preferredAmong(DraftSlices slices, List<String> ids, int max) {
        List<DraftSlice> matching = among(slices, ids, max);
        return matching.isEmpty() ? slices.real(EvenlySpaced.of(ids, max)) : matching;
    }

    boolean matches(DraftSlices slices, String id) {
        return slices.kindOf(id).equals(Optional.of(this));
    }

    /** Returns the kind of a real sample; empty for a blank one without a label. */
    static Optional<SliceKind> of(RunSettings run, TrainingSample sample) {
        if (DenoiserData.hasLabel(run, sample.labels())) {
            return Optional.of(LABELLED);
        }
        FloatTensor image = sample.image();
        int plane = image.size() / image.dim(0);
        boolean isBlank = IntStream.range(0, image.size()).allMatch(i -> image.at(i) == image.at(i - i % plane));
        return isBlank ? Optional.empty() : Optional.of(UNLABELLED);
    }
}
