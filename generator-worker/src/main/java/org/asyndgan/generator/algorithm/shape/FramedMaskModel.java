package org.asyndgan.generator.algorithm.shape;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToIntFunction;
import org.asyndgan.base.PatientMinimum;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.FieldOfView;
import org.asyndgan.protocol.RunSettings;

/**
 * A {@link MaskModel} for padded masks, which gives each new mask a {@link FieldOfView} like that of its template.
 *
 * <p>An unusual size could identify a patient, so it is the mean over the {@linkplain PatientMinimum#nearest patients}
 * with the most similar sizes. A size that five patients share is thus kept exactly. Thread-safe.
 */
public final class FramedMaskModel {

    private final List<FieldOfView> views;
    private final List<FieldOfView> sizesByPatient;
    private final Map<FieldOfView, FieldOfView> averaged = new ConcurrentHashMap<>();
    private final MaskModel model;

    /** Learns from masks at a run's scale that each count as a patient, with these classes as organs. */
    public FramedMaskModel(List<CaseMask> cases, RunSettings run, Set<Integer> organs, Seed seed) {
        this(cases, cases.stream().map(CaseMask::fieldOfView).toList(), run, organs, seed);
    }

    /**
     * Learns from real masks, of which several may be one patient's.
     *
     * @param sizesByPatient each size once for each patient who is known to have it
     */
    public FramedMaskModel(
            List<CaseMask> cases, List<FieldOfView> sizesByPatient, RunSettings run, Set<Integer> organs, Seed seed) {
        this.views = cases.stream().map(CaseMask::fieldOfView).toList();
        this.sizesByPatient = List.copyOf(sizesByPatient);
        this.model =
                new MaskModel(cases, run.geometry().sliceDistance(), run.image().body(), organs, seed);
    }

    /** See {@link MaskModel#sources}. */
    List<Integer> sources() {
        return model.sources();
    }

    /** Samples as {@link MaskModel#sample} does. The result is background outside its field of view. */
    public CaseMask sample(int template, long number) {
        return model.sample(template, number, averaged.computeIfAbsent(views.get(template), this::like));
    }

    private FieldOfView like(FieldOfView template) {
        // Very small sites report no common size, and then only all cases together are known to have enough patients.
        List<FieldOfView> similar = PatientMinimum.isMetBy(sizesByPatient.size())
                ? PatientMinimum.nearest(sizesByPatient, view -> ratio(view, template))
                : views;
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
