package org.asyndgan.imaging.inspect;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.layout.Structures;
import org.asyndgan.imaging.names.Names;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.problem.Warning;
import org.asyndgan.imaging.problem.WarningCode;
import org.asyndgan.imaging.scan.ChannelMatcher;
import org.asyndgan.imaging.scan.DatasetSettings;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.imaging.scan.Scan;
import org.asyndgan.imaging.scan.ScanFiles;
import org.asyndgan.imaging.volume.VolumeFiles;

/** Reports every guess about names with the way to override it, and the names that match nothing. Reads no pixels. */
public final class NameCheck {

    private final List<String> guesses = new ArrayList<>();
    private final List<Warning> warnings = new ArrayList<>();

    private NameCheck() {}

    /** Checks the names within and between the sites. The report names files. */
    public static Inspection of(DatasetFolder folder) {
        return of(folder, folder.classNames(), List.of());
    }

    /** Like {@link #of(DatasetFolder)}, given the spellings that a run will use. */
    static Inspection of(DatasetFolder folder, Map<Integer, String> classNames, List<String> channelNames) {
        NameCheck check = new NameCheck();
        for (SiteFolder site : folder.sites()) {
            check.labels(site);
            check.patients(site);
        }
        check.guesses.addAll(PatientOverlap.notes(folder));
        check.classes(folder, classNames);
        check.channels(folder, channelNames);
        return check.report();
    }

    /** Checks the names within and between the sites, and compares their channels with a run's. */
    public static Inspection of(DatasetFolder folder, DatasetSettings run) {
        return of(folder).plus(ofChannels(folder, run));
    }

    /** Compares the sites' channels with a run's. The report names no files. */
    public static Inspection ofChannels(DatasetFolder folder, DatasetSettings run) {
        NameCheck check = new NameCheck();
        folder.sites().forEach(site -> check.matchChannels(site.name(), declaredChannels(site), run));
        return check.report();
    }

    /** Warns about the channels that a run on these sites leaves out. */
    public static List<String> unusedChannels(DatasetFolder folder, DatasetSettings run) {
        return ofChannels(folder, run).warnings().stream()
                .map(Warning::toString)
                .toList();
    }

    /** Compares the channels of a scan with a run's. */
    public static Inspection ofChannels(Scan scan, DatasetSettings run) {
        NameCheck check = new NameCheck();
        check.matchChannels("Images", scan.files().channelNames().isEmpty() ? List.of() : scan.channelNames(), run);
        return check.report();
    }

    private Inspection report() {
        return new Inspection(guesses.stream().map(guess -> "  " + guess).toList(), guesses, warnings);
    }

    private void labels(SiteFolder site) {
        List<CaseFiles> guessed = site.cases().stream()
                .filter(files -> !VolumeFiles.isDicomLabel(files.label()))
                .filter(files -> !("/" + files.name())
                        .endsWith("/" + ScanFiles.baseName(files.label()).orElse(Listing.name(files.label()))))
                .toList();
        if (!guessed.isEmpty()) {
            guesses.add(site.name() + ": " + guessed.size() + " labels are paired by similar names, such as "
                    + Listing.name(guessed.get(0).label()) + " with "
                    + Listing.name(guessed.get(0).image())
                    + "; to override, give a label the name of its image");
        }
    }

    private void patients(SiteFolder site) {
        Map<String, List<String>> scans = new TreeMap<>();
        site.cases().stream()
                .filter(files -> files.declaredPatient().isEmpty())
                .forEach(files -> scans.computeIfAbsent(files.namedPatient(), patient -> new ArrayList<>())
                        .add(files.name()));
        scans.values().removeIf(names -> names.size() == 1);
        if (!scans.isEmpty()) {
            guesses.add(site.name() + ": "
                    + scans.values().stream().mapToInt(List::size).sum() + " cases are taken for "
                    + scans.size() + " patients, such as "
                    + Listing.some(scans.values().iterator().next())
                    + "; to override, add a manifest.csv with the columns file and patient");
        }
    }

    private void classes(DatasetFolder folder, Map<Integer, String> all) {
        Set<Set<String>> together = new HashSet<>();
        Set<String> inferred = new HashSet<>();
        for (SiteFolder site : folder.sites()) {
            structures(site);
            Map<Integer, String> own = site.classNames();
            own.forEach((value, name) -> {
                if (Names.classKey(name).equals(Names.classKey(all.get(value)))) {
                    guess(site.name(), "class", name, all.get(value));
                }
            });
            if (site.description().isInferred()) {
                inferred.addAll(named(own.keySet(), all));
                site.cases()
                        .forEach(files ->
                                together.add(named(site.structuresOf(files).orElse(Set.of()), all)));
            } else {
                together.add(named(own.keySet(), all));
            }
        }
        List<String> pairs =
                neverTogether(together, (one, other) -> inferred.contains(one) || inferred.contains(other));
        if (!pairs.isEmpty()) {
            warnings.add(new Warning(
                    WarningCode.SYNONYMS,
                    "The structures " + Listing.some(pairs)
                            + " never occur in one case. If they are one class, give them the same name."));
        }
    }

    private static Set<String> named(Set<Integer> values, Map<Integer, String> names) {
        return values.stream()
                .filter(value -> value > 0 && names.containsKey(value))
                .map(names::get)
                .collect(Collectors.toSet());
    }

    private void structures(SiteFolder site) {
        Map<String, Integer> classes = site.description().classes();
        Map<String, Set<Integer>> skippedBeside = new TreeMap<>();
        Map<String, Optional<String>> classOf = new TreeMap<>();
        Set<String> rivals = new TreeSet<>();
        for (CaseFiles files : site.cases()) {
            List<String> names = Structures.names(files);
            names.forEach(name -> classOf.computeIfAbsent(name, key -> Structures.classOf(name, classes)));
            names.stream()
                    .distinct()
                    .filter(name -> classOf.get(name).map(classes::get).orElse(0) != 0)
                    .collect(Collectors.groupingBy(classOf::get))
                    .values()
                    .stream()
                    .filter(alike -> alike.size() > 1)
                    .forEach(alike -> rivals.add(String.join(" and ", alike)));
            List<Integer> values = names.stream()
                    .flatMap(name -> classOf.get(name).stream())
                    .map(classes::get)
                    .toList();
            names.stream()
                    .filter(name -> classOf.get(name).isEmpty())
                    .forEach(name -> skippedBeside
                            .computeIfAbsent(name, key -> new HashSet<>())
                            .addAll(values));
        }
        classOf.forEach((name, found) -> guess(site.name(), "structure", name, found.orElse(name)));
        if (!rivals.isEmpty()) {
            warnings.add(new Warning(
                    WarningCode.SYNONYMS,
                    "Site " + site.name() + ": the structures " + Listing.some(rivals)
                            + " occur in one case, and would be merged because their names are alike. In the labels of"
                            + " dataset.json, give each of them the value of its class, or 0 to skip it."));
        }
        if (skippedBeside.isEmpty()) {
            return;
        }
        // A skipped structure that never occurs beside a class may be that class.
        classes.values()
                .removeIf(value -> site.labelMapping().becomes(value) == 0
                        || skippedBeside.values().stream().allMatch(beside -> beside.contains(value)));
        warnings.add(
                new Warning(
                        classes.isEmpty() ? WarningCode.UNUSED_STRUCTURE : WarningCode.SYNONYMS,
                        "Site " + site.name() + ": the structures " + skippedBeside.keySet()
                                + " are not among the classes and are skipped"
                                + (classes.isEmpty() ? "" : ", but some may stand for " + classes.keySet())
                                + ". In the labels of dataset.json, give each structure the value of its class, or 0 to skip it."));
    }

    private void channels(DatasetFolder folder, List<String> preferred) {
        Map<String, String> spellings = new HashMap<>();
        preferred.forEach(name -> spellings.put(Names.channelKey(name), name));
        Set<Set<String>> together = new HashSet<>();
        for (SiteFolder site : folder.sites()) {
            Set<String> own = new HashSet<>();
            for (String name : declaredChannels(site)) {
                String first = spellings.computeIfAbsent(Names.channelKey(name), key -> name);
                guess(site.name(), "channel", name, first);
                own.add(first);
            }
            // Single pictures are grey or RGB, whatever their channels are called.
            if (site.cases().stream()
                    .anyMatch(files ->
                            files.scan().isVolume() || files.scan().files().size() > 1)) {
                together.add(own);
            }
        }
        warnings.addAll(synonymousChannels(together));
    }

    /** Warns about channels that may be one modality, given each site's channels in a common spelling. */
    static List<Warning> synonymousChannels(Set<Set<String>> sites) {
        List<String> pairs = neverTogether(sites, Names::mayBeOneChannel);
        if (pairs.isEmpty()) {
            return List.of();
        }
        return List.of(
                new Warning(
                        WarningCode.SYNONYMS,
                        "The channels " + Listing.some(pairs)
                                + " never occur at one site. If they are one modality, give them the same name in dataset.json."));
    }

    /** The suspicious pairs of names that no set contains both of. */
    private static List<String> neverTogether(Set<Set<String>> sets, BiPredicate<String, String> isSuspicious) {
        List<String> names = sets.stream()
                .flatMap(Set::stream)
                .distinct()
                .sorted(String.CASE_INSENSITIVE_ORDER)
                .toList();
        List<String> pairs = new ArrayList<>();
        for (String one : names) {
            for (String other : names.subList(names.indexOf(one) + 1, names.size())) {
                if (sets.stream().noneMatch(set -> set.contains(one) && set.contains(other))
                        && isSuspicious.test(one, other)) {
                    pairs.add(one + " and " + other);
                }
            }
        }
        return pairs;
    }

    private void matchChannels(String subject, List<String> own, DatasetSettings run) {
        List<String> wanted = Modality.names(run.channels());
        if (own.isEmpty() && wanted.size() > 1 && !run.isRgb()) {
            guesses.add(subject + ": the channels are read in the order " + wanted
                    + "; to override, name them in a dataset.json");
        }
        int[] positions = ChannelMatcher.byName(own, wanted);
        List<String> unused = new ArrayList<>(own);
        List<String> missing = new ArrayList<>();
        for (int c = 0; c < positions.length; c++) {
            if (positions[c] == ChannelMatcher.MISSING) {
                missing.add(wanted.get(c));
            } else {
                unused.remove(own.get(positions[c]));
                guess(subject, "channel", own.get(positions[c]), wanted.get(c));
            }
        }
        // Without any match, the images are either used as pictures or refused.
        if (unused.isEmpty() || unused.equals(own)) {
            return;
        }
        missing.removeIf(name -> unused.stream().noneMatch(other -> Names.mayBeOneChannel(name, other)));
        warnings.add(new Warning(
                missing.isEmpty() ? WarningCode.UNUSED_CHANNEL : WarningCode.SYNONYMS,
                subject + ": the channels " + unused + " are not used, because the run has " + wanted + "."
                        + (missing.isEmpty()
                                ? ""
                                : " If they are the missing " + missing + ", rename them in dataset.json.")));
    }

    private static List<String> declaredChannels(SiteFolder site) {
        return site.cases().get(0).scan().declaredChannels();
    }

    private void guess(String subject, String kind, String name, String readAs) {
        if (!name.equals(readAs)) {
            guesses.add(subject + ": the " + kind + " " + name + " is read as " + readAs + "; to override, "
                    + (kind.equals("structure") ? "list all classes" : "rename it") + " in dataset.json");
        }
    }
}
