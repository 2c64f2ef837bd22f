package org.asyndgan.discriminator.algorithm.denoiser;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.Parallel;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.secret.KeyedRandom;
import org.asyndgan.imaging.image.TrainingSample;

/**
 * A site's patients in two disjoint halves, each of which trains one network of the denoiser.
 *
 * @param halves for each half, the mask ids of each of its patients
 * @param patients the number that the length of the training follows. Similar pictures count once only at a site that
 *     consists of frames, because a few strangers are alike at most sites
 * @param smallerHalf the number of patients in the smaller half, of which pictures that probably show one person count once
 */
public record PatientSplit(List<List<List<String>>> halves, int patients, int smallerHalf, RareClasses rare) {

    public static final int HALVES = 2;

    /**
     * Divides the patients of each class evenly, starting with the rarest class. The halves take them from opposite ends of
     * a secret order. A class is rare if the site has fewer than five patients with it, or a half fewer than two.
     * Pictures that probably show one person count once, unless all such groups have the class, so that it singles out none.
     */
    static PatientSplit of(DenoiserPlan plan) {
        List<Patient> patients =
                inSecretOrder(patients(plan.masks()), plan.masks().patients(), plan.siteRandom());
        SimilarPictures<Patient> similar = similar(patients, plan);
        List<List<Patient>> people = similar.people();
        List<List<Patient>> groups = new ArrayList<>(similar.together());
        List<List<Patient>> halves = List.of(new ArrayList<>(), new ArrayList<>());
        List<Integer> classes = IntStream.range(0, plan.run().classes())
                .boxed()
                .sorted(Comparator.comparingLong(k -> count(patients, has(k))))
                .toList();
        int min = plan.guard().minPatients();
        classes.stream().filter(k -> count(patients, has(k)) >= min).forEach(k -> deal(groups, halves, has(k)));
        deal(groups, halves, any -> true);

        Set<Integer> rare = classes.stream()
                .filter(k -> count(patients, has(k)) < min
                        || people.stream()
                                        .filter(group -> count(group, has(k)) > 0)
                                        .count()
                                < Math.min(min, people.size())
                        || halves.stream().anyMatch(half -> count(half, has(k)) < min / HALVES))
                .collect(Collectors.toSet());
        Set<Patient> first = Set.copyOf(halves.get(0));
        int peopleInFirst = (int)
                people.stream().filter(group -> first.contains(group.get(0))).count();
        return new PatientSplit(
                halves.stream()
                        .map(half -> half.stream().map(Patient::masks).toList())
                        .toList(),
                SimilarPictures.areFrames(people.size(), plan.masks().images()) ? people.size() : patients.size(),
                Math.min(peopleInFirst, people.size() - peopleInFirst),
                new RareClasses(rare, plan.run().classLayout().firstLabelled()));
    }

    /** Moves each group with a matching patient to the half that has fewer such patients. */
    private static void deal(List<List<Patient>> groups, List<List<Patient>> halves, Predicate<Patient> matches) {
        Deque<List<Patient>> dealt = groups.stream()
                .filter(group -> count(group, matches) > 0)
                .collect(Collectors.toCollection(ArrayDeque::new));
        groups.removeIf(group -> count(group, matches) > 0);
        long[] counts = halves.stream().mapToLong(half -> count(half, matches)).toArray();
        while (!dealt.isEmpty()) {
            int half = counts[0] <= counts[1] ? 0 : 1;
            List<Patient> group = half == 0 ? dealt.removeFirst() : dealt.removeLast();
            halves.get(half).addAll(group);
            counts[half] += count(group, matches);
        }
    }

    private static Predicate<Patient> has(int classIndex) {
        return patient -> patient.classes().get(classIndex);
    }

    private static long count(List<Patient> patients, Predicate<Patient> matches) {
        return patients.stream().filter(matches).count();
    }

    /** One person in both halves would hide memorisation, so without ids, similar pictures stay together. */
    private static SimilarPictures<Patient> similar(List<Patient> patients, DenoiserPlan plan) {
        SharedMasks masks = plan.masks();
        if (!plan.groupsPictures()) {
            List<List<Patient>> alone = patients.stream().map(List::of).toList();
            return new SimilarPictures<>(alone, alone);
        }
        return SimilarPictures.of(
                patients,
                patient -> masks.centredDraftSample(patient.masks().get(0)).image(),
                masks.images());
    }

    /** Counts only what the denoiser would see, or the centre could choose a size at which one patient has a class. */
    private static List<Patient> patients(SharedMasks masks) {
        List<List<String>> idsOfImages = masks.idsOfCases();
        return Parallel.map(
                "patients shrunk for the denoiser", List.copyOf(masks.imagesByPatient()), Parallel.cores(), images -> {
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
                    return new Patient(images.get(0), ids, classes);
                });
    }

    /**
     * Sorts by keyed hashes of the ids. Without ids it only rotates, because neighbouring files are often of one patient.
     *
     * @param secret does not depend on the run, so that runs with the same image settings have the same halves
     */
    private static List<Patient> inSecretOrder(List<Patient> patients, List<String> ids, KeyedRandom secret) {
        List<Patient> ordered = new ArrayList<>(patients);
        if (ids.isEmpty()) {
            Collections.rotate(ordered, (int) (secret.at("halves", 0).nextDouble() * ordered.size()));
        } else {
            ordered.sort(Comparator.comparing(
                    one -> secret.mark("halves", ids.get(one.firstImage()).getBytes(StandardCharsets.UTF_8)),
                    Arrays::compare));
        }
        return ordered;
    }

    /** The mask ids of all patients of one half, 0 or 1. */
    public List<String> masksOf(int half) {
        return halves.get(half).stream().flatMap(List::stream).toList();
    }

    private record Patient(int firstImage, List<String> masks, BitSet classes) {}
}
