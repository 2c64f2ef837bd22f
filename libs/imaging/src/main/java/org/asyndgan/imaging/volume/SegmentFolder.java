package org.asyndgan.imaging.volume;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.format.Json;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.volume.VolumeFiles.Segment;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Lists the named structures in a folder of label volumes, as TotalSegmentator and the converters of DICOM write it. */
final class SegmentFolder {

    /** Other tools write these files, and may repeat a field. */
    private static final JsonMapper JSON = Json.MAPPER
            .rebuild()
            .disable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    /** Where dcmqi's description may name a segment, in the order of preference. */
    private static final List<String> NAMES =
            List.of("/SegmentLabel", "/SegmentDescription", "/SegmentedPropertyTypeCodeSequence/CodeMeaning");

    private SegmentFolder() {}

    /** Returns none for a file or a DICOM series. Fails with ADG-206 if a {@code meta.json} does not fit the files. */
    static List<Segment> segments(Path folder) {
        if (!Files.isDirectory(folder)
                || (VolumeFiles.baseName(folder).isPresent() && !VolumeFiles.isAnnotation(folder))) {
            return List.of();
        }
        List<Path> files =
                Listing.of(folder).stream().filter(Files::isRegularFile).toList();
        List<Segment> byFile = files.stream()
                .filter(file -> !VolumeFiles.isAnnotation(file))
                .flatMap(file ->
                        VolumeFiles.baseName(file).map(name -> new Segment(name, file, 0, Segment.ANY)).stream())
                .collect(Collectors.toCollection(ArrayList::new));
        // dcmrtstruct2nii writes the scan beside its masks.
        if (byFile.stream().anyMatch(segment -> segment.name().startsWith("mask_"))) {
            byFile.removeIf(segment -> segment.name().equals("image"));
        }
        List<Segment> segments = new ArrayList<>();
        for (Path file : files) {
            VolumeFormat.without("\\.json", file)
                    .filter(name -> name.matches("(?i)(.*-)?meta"))
                    .ifPresent(name -> segments.addAll(described(file, name.replaceFirst("(?i)meta$", ""), byFile)));
        }
        Set<Path> described = segments.stream().map(Segment::file).collect(Collectors.toSet());
        byFile.stream()
                .filter(segment -> !described.contains(segment.file()))
                .forEach(segment -> segments.addAll(namedInHeader(segment)));
        return List.copyOf(segments);
    }

    /** The file's name counts only if its header names no structure. */
    private static List<Segment> namedInHeader(Segment byFile) {
        List<Segment> named = VolumeFiles.segments(byFile.file());
        return named.stream().allMatch(SlicerSegments::isUnnamed) ? List.of(byFile) : named;
    }

    /** dcmqi numbers its files, and lists the segments of each in that order. */
    private static List<Segment> described(Path description, String prefix, List<Segment> byFile) {
        JsonNode groups = read(description).path("segmentAttributes");
        List<Path> numbered = byFile.stream()
                .filter(segment -> segment.name().matches(Pattern.quote(prefix) + "\\d{1,5}"))
                .sorted(Comparator.comparing(
                        segment -> Integer.valueOf(segment.name().substring(prefix.length()))))
                .map(Segment::file)
                .toList();
        if (!groups.isArray() || numbered.isEmpty()) {
            return List.of();
        }
        if (groups.size() != numbered.size()) {
            throw invalid(description, "describes " + groups.size() + " files, but there are " + numbered.size());
        }
        List<Segment> segments = new ArrayList<>();
        for (int i = 0; i < numbered.size(); i++) {
            for (JsonNode segment : groups.get(i)) {
                Optional<String> name = NAMES.stream()
                        .map(path -> segment.at(path).asString("").strip())
                        .filter(text -> !text.isEmpty())
                        .findFirst();
                int value = segment.path("labelID").asInt(0);
                if (name.isEmpty() || value < 1) {
                    throw invalid(description, "has a segment without a name or a labelID");
                }
                segments.add(new Segment(
                        name.get(), numbered.get(i), 0, groups.get(i).size() == 1 ? Segment.ANY : value));
            }
        }
        return List.copyOf(segments);
    }

    private static JsonNode read(Path description) {
        try {
            // dcmqi copies names in the character set of the DICOM file, which need not be UTF-8.
            return JSON.readTree(new String(Files.readAllBytes(description), StandardCharsets.UTF_8));
        } catch (IOException | JacksonException _) {
            throw invalid(description, "cannot be read as JSON");
        }
    }

    private static CodedException invalid(Path description, String problem) {
        return VolumeFormat.invalid(
                description.getParent(),
                "its " + description.getFileName() + " " + problem
                        + ". Convert the segmentation again, into an empty folder");
    }
}
