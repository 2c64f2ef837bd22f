package org.asyndgan.generator.algorithm.image;

import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Seed;
import org.asyndgan.generator.algorithm.mask.DraftMask;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.DraftGrid;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.image.SliceContext;
import org.asyndgan.nn.diffusion.NoiseSchedule;
import org.asyndgan.protocol.CouplingKind;
import org.asyndgan.protocol.RunSettings;

/**
 * The drafts of the slices of one case. They are sampled when they are read, so read each list in order, on one thread, and
 * before the networks change.
 *
 * <p>A draft holds nothing finer than its pixels. Thinner slices are therefore sampled only about one pixel apart, and those
 * between them are interpolated. Slices that are {@linkplain Style#isEmpty empty} have no draft. Only {@link CouplingKind#PIXELS}
 * samples them all.
 */
final class CaseDrafts {

    private final DraftNetworks networks;
    private final int depth;
    private final DraftGrid grid;

    /** The numbers of the slices that are sampled, ascending. */
    private final List<Integer> sampled;

    private final List<Draft> tied;
    private final List<Draft> untied;

    /** The mask has the classes of the style, and so no body if that has none. */
    CaseDrafts(
            RunSettings run,
            DraftNetworks networks,
            NoiseSchedule schedule,
            Style style,
            CaseMask mask,
            Seed seed,
            Steering steering) {
        this.networks = networks;
        this.depth = mask.depth();
        List<LabelMap> slices = new LazyList<>(depth, mask::slice);
        this.grid = run.geometry().draftGrid(mask.fieldOfView(), style.draft().hasContext() ? slices : List.of());
        double distance = distance(run, grid);
        CouplingKind kind = run.draft().coupling();
        int stride = kind == CouplingKind.PIXELS ? 1 : (int) Math.max(1, Math.round(1 / distance));
        this.sampled = kind == CouplingKind.PIXELS
                ? IntStream.range(0, depth).boxed().toList()
                : toSample(mask, style, stride);
        var context = new SliceContext(
                IntStream.range(0, depth).toArray(),
                run.image().sliceSpacing(),
                z -> style.draft().adapted(grid.nearest(slices.get(z)), style.hasBodies()),
                run.classLayout());
        List<DraftMask> masks = new LazyList<>(
                sampled.size(),
                i -> new DraftMask(grid.of(slices.get(sampled.get(i))), context.at(sampled.get(i), grid.side())));
        Function<SliceCoupling, List<Draft>> sampling = coupling -> {
            List<FloatTensor> images = new DraftSampler(
                            batch -> steering.denoise(networks.denoiser(), batch), schedule, style, coupling)
                    .sample(masks, seed);
            return new LazyList<>(images.size(), i -> new Draft(images.get(i), grid));
        };
        this.tied = sampling.apply(SliceCoupling.atDistance(kind, stride * distance));
        this.untied = sampling.apply(SliceCoupling.NONE);
    }

    /** The distance between the slices in pixels of the draft; 1 if the run does not know their spacing. */
    private static double distance(RunSettings run, DraftGrid grid) {
        double pixel = run.image().spacing() * grid.pixelSize();
        double gap = run.image().sliceSpacing();
        return pixel > 0 && gap > 0 ? gap / pixel : 1;
    }

    /** Takes the first and the last slice that is not empty, about one in {@code stride} of the others, and one of each lesion. */
    private static List<Integer> toSample(CaseMask mask, Style style, int stride) {
        List<Integer> shown = IntStream.range(0, mask.depth())
                .filter(z -> !style.isEmpty(mask.packed().get(z)))
                .boxed()
                .toList();
        if (shown.isEmpty()) {
            return shown;
        }
        Set<Integer> chosen = new TreeSet<>(List.of(shown.get(0), shown.getLast()));
        chosen.addAll(Resize.slices(shown, 1, stride, z -> mask.packed().get(z).foregroundClasses()));
        return List.copyOf(chosen);
    }

    List<Draft> tied() {
        return ofAllSlices(tied::get);
    }

    /** Drafts that ignore their neighbours, as the draft network has learnt them. */
    List<Draft> untied() {
        return ofAllSlices(untied::get);
    }

    /** The {@link #tied} drafts after the upscaler. */
    List<Draft> upscaled() {
        return ofAllSlices(i -> tied.get(i).upscaled(networks.upscaler()));
    }

    private List<Draft> ofAllSlices(Function<Integer, Draft> ofSampled) {
        NavigableMap<Integer, Draft> latest = new TreeMap<>();
        return new LazyList<>(depth, z -> {
            int found = Collections.binarySearch(sampled, z);
            int before = found >= 0 ? found : -found - 2;
            latest.headMap(before).clear();
            Draft below = latest.computeIfAbsent(before, ofSampled);
            if (found >= 0) {
                return below;
            }
            double fraction = (double) (z - sampled.get(before)) / (sampled.get(before + 1) - sampled.get(before));
            return below.towards(latest.computeIfAbsent(before + 1, ofSampled), fraction);
        });
    }
}
