package org.asyndgan.discriminator.algorithm.denoiser;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.SliceContext;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SlicePosition;
import org.asyndgan.protocol.SyntheticBatch;

/** Gives a site's slices their context, from the masks and the order that it shares, and without its rare classes. Thread-safe. */
public final class DraftSlices {

    private final RunSettings run;
    private final SharedMasks masks;
    private final RareClasses rare;
    private final int side;
    private final Map<Long, SliceContext> volumes = new HashMap<>();
    private final Map<String, Optional<SliceKind>> kinds = new ConcurrentHashMap<>();

    /** Reads every mask of a volume once. */
    public DraftSlices(RunSettings run, SharedMasks masks, RareClasses rare) {
        this.run = run;
        this.masks = masks;
        this.rare = rare;
        this.side = run.geometry().draftSize();
        Map<Long, List<String>> idsByVolume = masks.ids().stream()
                .filter(id ->
                        run.geometry().hasSliceContext() && masks.positionOf(id).isPresent())
                .sorted(Comparator.comparingInt(id -> positionOf(id).index()))
                .collect(Collectors.groupingBy(id -> positionOf(id).volume()));
        idsByVolume.forEach((volume, ids) -> volumes.put(
                volume,
                new SliceContext(
                        ids.stream().mapToInt(id -> positionOf(id).index()).toArray(),
                        positionOf(ids.get(0)).spacing(),
                        i -> rare.merged(masks.coarseMask(ids.get(i))),
                        run.classLayout())));
    }

    private SlicePosition positionOf(String id) {
        return masks.positionOf(id).orElseThrow();
    }

    /** Returns the kind of a mask's real slice, which is read only once for that; empty if it is blank. */
    Optional<SliceKind> kindOf(String id) {
        return kinds.computeIfAbsent(id, first -> SliceKind.of(run, masks.draftSample(id)));
    }

    /** Returns the real slice of a mask. */
    public DraftSlice real(String id) {
        return slice(new MaskUse(id, 0), masks.draftSample(id));
    }

    /** Returns a view of the real slices of these masks. */
    public List<DraftSlice> real(List<String> ids) {
        return new LazyList<>(ids.size(), i -> real(ids.get(i)));
    }

    /** The ids of all masks, in data set order. */
    public List<String> ids() {
        return masks.idsOfCases().stream().flatMap(List::stream).toList();
    }

    /** Returns a view of all real slices, in data set order. */
    public List<DraftSlice> all() {
        return real(ids());
    }

    /** Returns the noisy slices of a draft batch. */
    List<DraftSlice> of(SyntheticBatch batch) {
        List<TrainingSample> samples = masks.draftSamplesOf(batch.masks(), batch.noisyImages());
        return IntStream.range(0, batch.size())
                .mapToObj(row -> slice(batch.masks().get(row), samples.get(row)))
                .toList();
    }

    private DraftSlice slice(MaskUse use, TrainingSample sample) {
        FloatTensor context = masks.positionOf(use.mask())
                .filter(position -> volumes.containsKey(position.volume()))
                .map(position -> volumes.get(position.volume()).at(position.index(), side))
                .map(new Dihedral(use.flip())::of)
                .orElseGet(() -> SliceContext.none(side));
        return new DraftSlice(use.mask(), sample, context);
    }

    public SharedMasks masks() {
        return masks;
    }

    RareClasses rare() {
        return rare;
    }
}
