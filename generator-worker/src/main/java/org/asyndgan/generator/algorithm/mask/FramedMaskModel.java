package org.asyndgan.generator.algorithm.mask;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToIntFunction;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.FieldOfView;
import org.asyndgan.protocol.RunSettings;

/**
 * A {@link MaskModel} for padded masks, which gives each new mask a {@link FieldOfView} like that of its template.
 *
 * <p>An unusual size could identify a patient, so it is the mean over the template and the cases of the most similar
 * size. A size that five cases share is thus kept exactly. Thread-safe.
 */
public final class FramedMaskModel {

    private static final int AVERAGED_CASES = 5;

    /** Sizes that differ by more than this factor are not averaged, such as portrait and landscape. */
    private static final double MAX_RATIO = 1.25;

    private final List<FieldOfView> views;
    private final Map<FieldOfView, FieldOfView> averaged = new ConcurrentHashMap<>();
    private final MaskModel model;

    /** Learns from the real masks; the arguments are those of {@link MaskModel}. */
    public FramedMaskModel(List<CaseMask> cases, RunSettings run, Seed seed) {
        this.views = cases.stream().map(CaseMask::fieldOfView).toList();
        this.model = new MaskModel(cases, run, seed);
    }

    /** Samples as {@link MaskModel#sample} does. The result is background outside its field of view. */
    public CaseMask sample(int template, long number) {
        return model.sample(template, number, averaged.computeIfAbsent(views.get(template), this::like));
    }

    private FieldOfView like(FieldOfView template) {
        List<FieldOfView> similar = views.stream()
                .filter(view -> ratio(view, template) <= MAX_RATIO)
                .sorted(Comparator.comparingDouble(view -> ratio(view, template)))
                .limit(AVERAGED_CASES)
                .toList();
        return new FieldOfView(
                mean(similar, FieldOfView::height),
                mean(similar, FieldOfView::width),
                mean(similar, FieldOfView::sourceHeight),
                mean(similar, FieldOfView::sourceWidth));
    }

    private static double ratio(FieldOfView one, FieldOfView other) {
        double rows = (double) one.sourceHeight() / other.sourceHeight();
        double columns = (double) one.sourceWidth() / other.sourceWidth();
        return Math.max(Math.max(rows, 1 / rows), Math.max(columns, 1 / columns));
    }

    private static int mean(List<FieldOfView> views, ToIntFunction<FieldOfView> side) {
        return (int) Math.round(views.stream().mapToInt(side).average().orElseThrow());
    }
}
