package org.asyndgan.discriminator.algorithm.outgoing;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.asyndgan.base.PatientMinimum;
import org.asyndgan.imaging.image.FieldOfView;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.protocol.PatientCount;

/** Counts the patients whose shared masks have each class, however many pictures, volumes or slices each of them has. */
final class PatientCensus {

    private final SiteDataset dataset;

    /** By the index of each case's first image. */
    private final Map<Integer, Case> cases = new HashMap<>();

    private int classes;

    PatientCensus(SiteDataset dataset) {
        this.dataset = dataset;
    }

    /** Adds a mask of the training image with this index, and the classes that it does not annotate fully. */
    void add(int image, LabelMap mask, Set<Integer> incomplete) {
        Case own = cases.computeIfAbsent(dataset.firstSlice(image), first -> new Case(new BitSet(), new BitSet()));
        int[] pixels = mask.histogram();
        classes = pixels.length;
        for (int k = 0; k < classes; k++) {
            own.shown.set(k, own.shown.get(k) || k == 0 || pixels[k] > 0);
        }
        incomplete.forEach(own.incomplete::set);
    }

    /** Returns one count per class, once all masks are added. */
    List<PatientCount> counts() {
        List<PatientCount> counts = new ArrayList<>(Collections.nCopies(classes, PatientCount.NONE));
        for (List<Integer> images : dataset.imagesByPatient()) {
            // A volume belongs to its first slice, so it counts once even if there are no patient ids.
            List<Case> own =
                    images.stream().filter(cases::containsKey).map(cases::get).toList();
            for (int k = 0; k < classes; k++) {
                counts.set(k, counts.get(k).plus(ofPatient(own, k)));
            }
        }
        return List.copyOf(counts);
    }

    /** Returns the image sizes that enough patients have for them to be published. */
    Set<FieldOfView> commonSizes() {
        Map<FieldOfView, Integer> patients = new HashMap<>();
        for (List<Integer> images : dataset.imagesByPatient()) {
            images.stream()
                    .filter(image -> dataset.firstSlice(image) == image)
                    .map(dataset::fieldOfView)
                    .distinct()
                    .forEach(size -> patients.merge(size, 1, Integer::sum));
        }
        patients.values().removeIf(count -> !PatientMinimum.isMetBy(count));
        return Set.copyOf(patients.keySet());
    }

    private static PatientCount ofPatient(List<Case> own, int k) {
        List<Case> shown = own.stream().filter(one -> one.shown.get(k)).toList();
        return new PatientCount(
                shown.isEmpty() ? 0 : 1,
                shown.stream().anyMatch(one -> !one.incomplete.get(k)) ? 1 : 0,
                shown.stream().anyMatch(one -> one.incomplete.isEmpty()) ? 1 : 0);
    }

    private record Case(BitSet shown, BitSet incomplete) {}
}
