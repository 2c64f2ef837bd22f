package org.asyndgan.imaging.layout;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.Parallel;
import org.asyndgan.imaging.access.FileMemo;
import org.asyndgan.imaging.labels.PictureFolder;
import org.asyndgan.imaging.names.Names;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.HeldOut;
import org.asyndgan.imaging.problem.DatasetException;
import org.asyndgan.imaging.volume.VolumeFiles;

/**
 * Finds the one order in which overlapping {@link Structures} win in all cases: those that {@code dataset.json} orders, and then
 * the others from the smallest class to the largest.
 *
 * <p>A class's size is the lower quartile of its volumes in a sample of the cases. Lesions vary far more than organs, so a
 * tumour wins over its kidney even if it is the larger one in most patients.
 */
final class OverlapOrder {

    /** The number of cases in which each class is measured. */
    private static final int SAMPLE = 9;

    /** A worker lists its folder again and again, but measures a structure of an unchanged label only once. */
    private static final FileMemo<Map<String, Double>> SIZES =
            new FileMemo<>(InstantSource.system(), _ -> new HashMap<>());

    private OverlapOrder() {}

    /** Gives each site's description the order that all these sites together have. */
    static List<SiteFolder> applyTo(List<SiteFolder> sites) {
        Map<String, List<Occurrence>> samples = new TreeMap<>();
        for (SiteFolder site : sites) {
            Map<String, Integer> counts = new HashMap<>();
            site.cases().stream()
                    .sorted(Comparator.comparingDouble(files -> HeldOut.rank(files.name())))
                    .flatMap(files -> occurrences(site, files))
                    .filter(one -> counts.merge(one.key(), 1, Integer::sum) <= SAMPLE)
                    .forEach(one -> samples.computeIfAbsent(one.key(), _ -> new ArrayList<>())
                            .add(one));
        }
        if (samples.size() < 2) {
            return sites;
        }
        Map<CaseFiles, List<String>> wanted = new HashMap<>();
        samples.values().stream()
                .flatMap(List::stream)
                .forEach(one -> wanted.computeIfAbsent(one.files(), _ -> new ArrayList<>())
                        .add(one.segment()));
        Map<CaseFiles, Map<String, Double>> measured = new HashMap<>();
        Parallel.forEach(
                "labels measured",
                List.copyOf(wanted.keySet()),
                files -> sizes(files, wanted.get(files)),
                measured::put);
        Map<String, Double> sizes = new HashMap<>();
        samples.forEach((key, sample) -> sizes.put(
                key,
                lowerQuartile(
                        sample.stream().map(one -> measured.get(one.files()).get(one.segment())))));
        return sites.stream().map(site -> ordered(site, sizes)).toList();
    }

    private static Stream<Occurrence> occurrences(SiteFolder site, CaseFiles files) {
        return Structures.classes(files, site.description()).entrySet().stream()
                .map(segment -> new Occurrence(files, segment.getKey(), Names.classKey(segment.getValue())));
    }

    private static Map<String, Double> sizes(CaseFiles files, List<String> segments) {
        Path label = files.label();
        try {
            Map<String, Double> known = SIZES.get(label.toAbsolutePath());
            synchronized (known) {
                List<String> missing = segments.stream()
                        .filter(name -> !known.containsKey(name))
                        .toList();
                if (!missing.isEmpty()) {
                    known.putAll(
                            files.scan().isVolume()
                                    ? VolumeFiles.segmentVolumes(label, missing)
                                    : PictureFolder.of(label).areas(missing));
                }
                return Map.copyOf(known);
            }
        } catch (IOException | CodedException _) {
            // Loading the case will fail, and explain why.
            return Map.of();
        }
    }

    /** A class that is empty in the whole sample is a rare finding, and so comes first. */
    private static double lowerQuartile(Stream<Double> sizes) {
        List<Double> sorted =
                sizes.filter(Objects::nonNull).filter(size -> size > 0).sorted().toList();
        return sorted.isEmpty() ? 0 : sorted.get((sorted.size() - 1) / 4);
    }

    private static SiteFolder ordered(SiteFolder site, Map<String, Double> sizes) {
        Stream<String> bySize = site.description().classes().keySet().stream()
                .filter(name -> sizes.containsKey(Names.classKey(name)))
                .sorted(Comparator.comparing((String name) -> sizes.get(Names.classKey(name)))
                        .thenComparing(Names::classKey));
        List<String> order = Stream.concat(
                        site.description().overlapOrder().stream().map(name -> declared(name, site)), bySize)
                .distinct()
                .toList();
        return site.with(site.description().withOverlapOrder(order));
    }

    private static String declared(String name, SiteFolder site) {
        Map<String, Integer> classes = site.description().classes();
        return Structures.classOf(name, classes)
                .orElseThrow(() -> new DatasetException(
                        ErrorCode.DATASET_JSON_INVALID,
                        "The overlap_order in the dataset.json of " + site.path() + " names \"" + name
                                + "\", which is not one of the classes " + classes.keySet()
                                + ". Correct or remove it."));
    }

    /** @param key the {@link Names#classKey} of the segment's class */
    private record Occurrence(CaseFiles files, String segment, String key) {}
}
