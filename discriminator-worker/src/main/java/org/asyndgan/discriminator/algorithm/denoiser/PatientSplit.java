package org.asyndgan.discriminator.algorithm.denoiser;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.privacy.KeyedRandom;

/**
 * The masks of the patients that a denoiser trains on, and of the fifth that is held out to detect memorisation.
 *
 * @param training mask ids, in data set order
 * @param heldOut mask ids, in data set order
 */
public record PatientSplit(List<String> training, List<String> heldOut) {

    private static final int PARTS = 5;

    public PatientSplit {
        training = List.copyOf(training);
        heldOut = List.copyOf(heldOut);
        if (training.isEmpty() || heldOut.isEmpty()) {
            throw new IllegalArgumentException("A denoiser needs a training patient and a held-out patient");
        }
    }

    /**
     * Holds out the patients whose ids have the lowest keyed hashes. Without ids it holds out consecutive images,
     * because neighbouring files are often slices of one patient.
     *
     * @param secret must not depend on the run, or the centre could rotate the held-out patients
     */
    public static PatientSplit of(SharedMasks masks, KeyedRandom secret) {
        List<List<Integer>> patients = new ArrayList<>(masks.imagesByPatient());
        List<String> names = masks.patients();
        if (names.isEmpty()) {
            Collections.rotate(patients, (int) (secret.at("held out", 0).nextDouble() * patients.size()));
        } else {
            patients.sort(Comparator.comparing(
                    images -> secret.mark("held out", names.get(images.get(0)).getBytes(StandardCharsets.UTF_8)),
                    Arrays::compare));
        }
        int heldOut = Math.max(1, patients.size() / PARTS);
        return new PatientSplit(
                idsOf(masks, patients.subList(heldOut, patients.size())), idsOf(masks, patients.subList(0, heldOut)));
    }

    private static List<String> idsOf(SharedMasks masks, List<List<Integer>> patients) {
        List<List<String>> ids = masks.idsOfCases();
        return patients.stream()
                .flatMap(List::stream)
                .sorted()
                .flatMap(image -> ids.get(image).stream())
                .toList();
    }
}
