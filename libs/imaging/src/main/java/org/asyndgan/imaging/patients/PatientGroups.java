package org.asyndgan.imaging.patients;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.asyndgan.imaging.volume.FileFormats;
import org.asyndgan.imaging.volume.VolumeFiles;

/** A union-find forest of patients. A group is named after its first patient in alphabetical order. Not thread-safe. */
public final class PatientGroups {

    private final Map<String, String> parents = new HashMap<>();

    /**
     * Joins each DICOM series without a patient in the manifest to the others with its PatientID. If all have the same id,
     * or several patients of the manifest have it, an anonymiser is taken to have written it. The ids themselves are not kept.
     */
    public static List<CaseFiles> byDicomId(List<CaseFiles> cases) {
        if (cases.stream().allMatch(files -> files.declaredPatient().isPresent())) {
            return cases;
        }
        Map<String, List<CaseFiles>> byId = new HashMap<>();
        for (CaseFiles files : cases) {
            if (!FileFormats.hasPictureExtension(files.image())) {
                VolumeFiles.patientId(files.image())
                        .ifPresent(id -> byId.computeIfAbsent(id, first -> new ArrayList<>())
                                .add(files));
            }
        }
        if (byId.size() < 2) {
            return cases;
        }
        byId.values().removeIf(own -> declaredPatients(own).size() > 1);
        var groups = new PatientGroups();
        byId.values().forEach(own -> own.forEach(files -> groups.join(own.get(0), files)));
        Set<CaseFiles> identified = byId.values().stream().flatMap(List::stream).collect(Collectors.toSet());
        Map<String, String> declared = new HashMap<>();
        cases.forEach(files -> files.declaredPatient().ifPresent(id -> declared.putIfAbsent(groups.of(files), id)));
        return cases.stream()
                .map(files -> {
                    if (files.declaredPatient().isPresent()) {
                        return files;
                    }
                    String patient = declared.getOrDefault(groups.of(files), groups.of(files));
                    return identified.contains(files) ? files.withDicomPatient(patient) : files.inGroup(patient);
                })
                .toList();
    }

    /** Gives a case without a patient in the manifest that of the cases whose names show the same person, if they agree. */
    public static List<CaseFiles> byName(List<CaseFiles> cases) {
        Map<String, List<String>> declared = cases.stream()
                .collect(Collectors.groupingBy(
                        files -> PatientNames.patientIn(files.name()),
                        Collectors.collectingAndThen(Collectors.toList(), PatientGroups::declaredPatients)));
        return cases.stream()
                .map(files -> {
                    List<String> patients = declared.get(PatientNames.patientIn(files.name()));
                    return patients.size() == 1 ? files.withDeclaredPatient(patients.get(0)) : files;
                })
                .toList();
    }

    private static List<String> declaredPatients(List<CaseFiles> cases) {
        return cases.stream()
                .flatMap(files -> files.declaredPatient().stream())
                .distinct()
                .toList();
    }

    void join(CaseFiles one, CaseFiles other) {
        List<String> both = List.of(of(one), of(other));
        if (!both.get(0).equals(both.get(1))) {
            parents.put(Collections.max(both), Collections.min(both));
        }
    }

    /** The name of a case's group. */
    String of(CaseFiles files) {
        String root = files.group();
        while (parents.containsKey(root)) {
            root = parents.get(root);
        }
        parents.replace(files.group(), root);
        return root;
    }
}
