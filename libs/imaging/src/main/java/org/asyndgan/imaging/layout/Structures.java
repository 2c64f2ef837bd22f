package org.asyndgan.imaging.layout;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.PatientMinimum;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.labels.LabelMapping;
import org.asyndgan.imaging.labels.PictureFolder;
import org.asyndgan.imaging.names.Names;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.problem.DatasetException;
import org.asyndgan.imaging.volume.SlicerSegments;
import org.asyndgan.imaging.volume.VolumeFiles;

/**
 * Assigns named structures, which are the files of a label folder or the segments of a 3D Slicer or DICOM file, to classes.
 *
 * <p>If {@code dataset.json} lists classes, other structures are skipped. Otherwise each structure is a class, with the
 * value that it has at the other sites or in the run.
 */
public final class Structures {

    private static final String BACKGROUND = "background";

    /** The value of an undeclared structure named ignore. It is fixed, because the site's label mapping refers to it. */
    private static final int IGNORED = 65_535;

    private Structures() {}

    /** The names of a case's structures; empty for an ordinary label map. Reads no voxels. */
    public static List<String> names(CaseFiles files) {
        return segments(files).stream().map(segment -> name(files, segment)).toList();
    }

    /** The class of a structure; empty if it is skipped. */
    public static Optional<String> classOf(String structure, Map<String, Integer> classes) {
        return Names.find(structure, classes.keySet(), Names::classKey);
    }

    /**
     * Checks that the class names of these sites may be published. A file name may contain a patient's name, so a class
     * that no site declares needs the {@link PatientMinimum}, whatever a label mapping makes of it.
     *
     * @throws DatasetException ADG-261 if such a class has fewer patients
     */
    public static void requirePublishableNames(List<SiteFolder> sites) {
        Map<String, Integer> patients = new TreeMap<>();
        Map<String, Integer> declared = new TreeMap<>();
        for (SiteFolder site : sites) {
            if (site.description().isInferred()) {
                patientsByClass(site).forEach((name, own) -> patients.merge(name, own.size(), Integer::sum));
            } else {
                declared.putAll(site.description().classes());
            }
        }
        declared.values().removeIf(value -> value == 0);
        patients.entrySet()
                .removeIf(one -> PatientMinimum.isMetBy(one.getValue())
                        || classOf(one.getKey(), declared).isPresent());
        if (!patients.isEmpty()) {
            throw new DatasetException(
                    ErrorCode.TOO_FEW_PATIENTS_TO_SHARE,
                    "Fewer than " + PatientMinimum.COUNT + " patients have the structures " + patients.keySet()
                            + ". Their names come from files or segments and could identify a patient, so they are not published as class names."
                            + " Rename them after their class, or list the classes to train in the labels of a dataset.json; other structures are then skipped.");
        }
    }

    private static Map<String, Set<String>> patientsByClass(SiteFolder site) {
        Map<String, Integer> classes = site.description().classes();
        Map<String, Set<String>> patients = new TreeMap<>();
        for (CaseFiles files : site.cases()) {
            names(files).stream()
                    .flatMap(name -> classOf(name, classes).stream())
                    .filter(name -> classes.get(name) > 0 && classes.get(name) != IGNORED)
                    .forEach(name -> patients.computeIfAbsent(name, first -> new HashSet<>())
                            .add(files.group()));
        }
        return patients;
    }

    /** The label value of each of a case's segments; 0 if it is skipped. */
    public static Map<String, Integer> values(CaseFiles files, DatasetJson description) {
        Map<String, Integer> classes = description.classes();
        // Only a stored run can have segments but no classes: its file list took them for a plain label map.
        Map<String, Integer> stored = classes.isEmpty() ? SlicerSegments.storedValues(files.label()) : Map.of();
        Map<String, Integer> values = new TreeMap<>();
        for (String segment : segments(files)) {
            values.put(
                    segment,
                    classOf(name(files, segment), classes).map(classes::get).orElse(stored.getOrDefault(segment, 0)));
        }
        return values;
    }

    /** The class of each of a case's segments that is not skipped. */
    static Map<String, String> classes(CaseFiles files, DatasetJson description) {
        Map<String, Integer> classes = description.classes();
        Map<String, String> bySegment = new TreeMap<>();
        for (String segment : segments(files)) {
            classOf(name(files, segment), classes)
                    .filter(name -> classes.get(name) != 0)
                    .ifPresent(name -> bySegment.put(segment, name));
        }
        return bySegment;
    }

    private static List<String> segments(CaseFiles files) {
        return files.scan().isVolume()
                ? VolumeFiles.segmentNames(files.label())
                : PictureFolder.of(files.label()).names();
    }

    /** Removes the case's name from {@code CASE_liver} or {@code liver_CASE}, but not a bare number from the end. */
    private static String name(CaseFiles files, String segment) {
        String own = Pattern.quote(files.name());
        return segment.replaceFirst("^" + own + "[ _.-]+(?=.)|[ _.-]+(?!\\d+$)" + own + "$", "");
    }

    /** Numbers the structures alphabetically, unless the description lists classes. */
    static DatasetJson infer(DatasetJson description, List<CaseFiles> cases) {
        if (description.labels().values().stream().flatMap(List::stream).anyMatch(value -> value > 0)) {
            return description;
        }
        Map<String, Integer> counts = new TreeMap<>();
        cases.forEach(files -> names(files).forEach(name -> counts.merge(name, 1, Integer::sum)));
        Map<String, Integer> maxCounts = new HashMap<>();
        counts.forEach((name, count) -> maxCounts.merge(Names.classKey(name), count, Math::max));
        // The commonest spelling names a class.
        Set<String> usual = new TreeSet<>(counts.keySet());
        usual.removeIf(name -> counts.get(name) < maxCounts.get(Names.classKey(name)));
        return counts.isEmpty()
                ? description
                : numbered(description, counts.keySet(), extended(description.classes(), usual));
    }

    /** Gives inferred classes the same values at all sites. */
    static List<SiteFolder> numberedAlike(List<SiteFolder> sites) {
        Map<String, Integer> declared = new TreeMap<>();
        Set<String> inferred = new TreeSet<>();
        for (SiteFolder site : sites) {
            Map<String, Integer> classes = site.description().classes();
            if (site.description().isInferred()) {
                inferred.addAll(classes.keySet());
            } else {
                // If sites contradict each other, which is reported, the first one counts.
                classes.keySet().removeIf(name -> classOf(name, declared).isPresent());
                classes.values().removeAll(declared.values());
                declared.putAll(classes);
            }
        }
        Map<String, Integer> all = extended(declared, inferred);
        return sites.stream().map(site -> renumbered(site, all)).toList();
    }

    /** Gives inferred classes the run's values, unless none is in the run or the site's values are mapped by hand. */
    static SiteFolder numberedAs(SiteFolder site, ClassTable run) {
        Map<String, Integer> classes = run.valuesByName();
        boolean sharesClass = site.description().classes().keySet().stream()
                .anyMatch(name -> classOf(name, classes).map(classes::get).orElse(0) > 0);
        if (!sharesClass || site.labelMapping().rules().stream().anyMatch(rule -> rule.from() != IGNORED)) {
            return site;
        }
        return renumbered(site, classes);
    }

    private static SiteFolder renumbered(SiteFolder site, Map<String, Integer> classes) {
        DatasetJson own = site.description();
        if (!own.isInferred()) {
            return site;
        }
        return site.with(numbered(own, own.labels().keySet(), classes));
    }

    /** Appends the names that are not yet classes, alphabetically. */
    private static Map<String, Integer> extended(Map<String, Integer> known, Set<String> names) {
        Map<String, Integer> classes = new TreeMap<>(known);
        classes.putIfAbsent(classOf(BACKGROUND, known).orElse(BACKGROUND), 0);
        Comparator<String> lowerCaseFirst = String.CASE_INSENSITIVE_ORDER.thenComparing(Comparator.reverseOrder());
        for (String name : names.stream().sorted(lowerCaseFirst).toList()) {
            if (classOf(name, classes).isEmpty() && !name.equalsIgnoreCase(LabelMapping.IGNORE)) {
                classes.put(name, Collections.max(classes.values()) + 1);
            }
        }
        return classes;
    }

    /** Describes the classes that these structures belong to. What the description maps to 0 stays background. */
    private static DatasetJson numbered(DatasetJson description, Set<String> names, Map<String, Integer> classes) {
        Map<String, List<Integer>> labels = new TreeMap<>();
        for (String name : names) {
            if (List.of(0).equals(description.labels().get(name))) {
                labels.put(name, List.of(0));
            } else if (name.equalsIgnoreCase(LabelMapping.IGNORE)) {
                labels.put(LabelMapping.IGNORE, List.of(IGNORED));
            } else {
                classOf(name, classes).ifPresent(found -> labels.put(found, List.of(classes.get(found))));
            }
        }
        return description.withLabels(labels, /* isInferred= */ true);
    }
}
