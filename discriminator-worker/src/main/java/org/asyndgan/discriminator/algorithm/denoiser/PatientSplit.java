package org.asyndgan.discriminator.algorithm.denoiser;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.secret.KeyedRandom;
import org.asyndgan.imaging.dataset.TrainingSample;

/**
 * The patients that a denoiser trains on, and the fifth that is held out to detect memorisation.
 *
 * @param trainingPatients the mask ids of each patient, in data set order
 * @param heldOutPatients likewise
 */
public record PatientSplit(List<List<String>> trainingPatients, List<List<String>> heldOutPatients, RareClasses rare) {

    private static final int PARTS = 5;

    public PatientSplit {
        trainingPatients = List.copyOf(trainingPatients);
        heldOutPatients = List.copyOf(heldOutPatients);
        if (trainingPatients.isEmpty() || heldOutPatients.isEmpty()) {
            throw new IllegalArgumentException("A denoiser needs a training patient and a held-out patient");
        }
    }

    /**
     * Holds out the first fifth of the patients in a secret order. It skips those whom a class cannot spare: every class
     * that is not rare keeps four training patients, as at a site of five.
     */
    static PatientSplit of(DenoiserPlan plan) {
        List<Patient> patients = patients(plan.masks());
        int[] patientsByClass = new int[plan.run().classes()];
        patients.forEach(patient -> patient.classes().stream().forEach(k -> patientsByClass[k]++));
        int min = plan.guard().minPatients();
        Set<Integer> rare = IntStream.range(0, patientsByClass.length)
                .filter(k -> patientsByClass[k] < min)
                .boxed()
                .collect(Collectors.toSet());

        Set<Patient> heldOut = new HashSet<>();
        for (Patient patient : inSecretOrder(patients, plan.masks().patients(), plan.siteRandom())) {
            boolean isSpare = patient.classes().stream().allMatch(k -> rare.contains(k) || patientsByClass[k] >= min);
            if (isSpare && heldOut.size() < Math.max(1, patients.size() / PARTS)) {
                heldOut.add(patient);
                patient.classes().stream().forEach(k -> patientsByClass[k]--);
            }
        }
        return new PatientSplit(
                patients.stream()
                        .filter(one -> !heldOut.contains(one))
                        .map(Patient::masks)
                        .toList(),
                patients.stream().filter(heldOut::contains).map(Patient::masks).toList(),
                new RareClasses(rare, plan.run().classLayout().firstLabelled()));
    }

    /** Counts only what the denoiser would see, or the centre could choose a size at which one patient has a class. */
    private static List<Patient> patients(SharedMasks masks) {
        List<List<String>> idsOfImages = masks.idsOfCases();
        List<Patient> patients = new ArrayList<>();
        for (List<Integer> images : masks.imagesByPatient()) {
            List<String> ids = images.stream()
                    .flatMap(image -> idsOfImages.get(image).stream())
                    .toList();
            var classes = new BitSet();
            for (String id : ids) {
                TrainingSample sample = masks.draftSample(id);
                IntStream.range(0, sample.labels().size())
                        .filter(p -> !sample.unlabelled().isUnknown(p))
                        .forEach(p -> classes.set(sample.labels().at(p)));
            }
            patients.add(new Patient(images.get(0), ids, classes));
        }
        return patients;
    }

    /**
     * Sorts by keyed hashes of the ids. Without ids it only rotates, because neighbouring files are often of one patient.
     *
     * @param secret must not depend on the run, or the centre could rotate the held-out patients
     */
    private static List<Patient> inSecretOrder(List<Patient> patients, List<String> ids, KeyedRandom secret) {
        List<Patient> ordered = new ArrayList<>(patients);
        if (ids.isEmpty()) {
            Collections.rotate(ordered, (int) (secret.at("held out", 0).nextDouble() * ordered.size()));
        } else {
            ordered.sort(Comparator.comparing(
                    one -> secret.mark("held out", ids.get(one.firstImage()).getBytes(StandardCharsets.UTF_8)),
                    Arrays::compare));
        }
        return ordered;
    }

    /** The mask ids of all training patients. */
    public List<String> training() {
        return trainingPatients.stream().flatMap(List::stream).toList();
    }

    /** The mask ids of all held-out patients. */
    public List<String> heldOut() {
        return heldOutPatients.stream().flatMap(List::stream).toList();
    }

    private record Patient(int firstImage, List<String> masks, BitSet classes) {}
}
