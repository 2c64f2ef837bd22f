package org.asyndgan.imaging.annotation;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.asyndgan.imaging.dicom.DataSet;
import org.asyndgan.imaging.dicom.Tag;

/**
 * The unique identifiers (UIDs) by which a label names its scan, or that a scan has. Each set may be empty.
 *
 * @param frames the frames of reference
 */
public record References(Set<String> instances, Set<String> series, Set<String> frames, Set<String> studies) {

    /** The identifiers of the scan that consists of these instances, of which the file is one. */
    public static References ofScan(Set<String> instances, DataSet file) {
        return new References(
                instances,
                texts(Stream.of(file), Tag.SERIES),
                texts(Stream.of(file), Tag.FRAME_OF_REFERENCE),
                texts(Stream.of(file), Tag.STUDY));
    }

    static Set<String> texts(Stream<? extends DataSet> items, Tag tag) {
        return items.flatMap(item -> item.text(tag).stream()).collect(Collectors.toUnmodifiableSet());
    }

    /** The items at the end of a path of nested sequences. */
    static Stream<DataSet> below(DataSet top, Tag... sequences) {
        Stream<DataSet> items = Stream.of(top);
        for (Tag sequence : sequences) {
            items = items.flatMap(item -> item.items(sequence).stream());
        }
        return items;
    }

    /**
     * Selects the scans that this label may belong to, by the most exact of its references that any of them has. A frame of
     * reference or a study counts only if the label names no images, because another scan in it may show another moment.
     */
    public <T> List<T> scansAmong(Collection<T> scans, Function<T, References> identifiers) {
        List<Function<References, Set<String>>> kinds = !instances.isEmpty() || !series.isEmpty()
                ? List.of(References::instances, References::series)
                : List.of(frames.isEmpty() ? References::studies : References::frames);
        return kinds.stream()
                .map(kind -> scans.stream()
                        .filter(scan -> !Collections.disjoint(kind.apply(this), kind.apply(identifiers.apply(scan))))
                        .toList())
                .filter(Predicate.not(List::isEmpty))
                .findFirst()
                .orElse(List.of());
    }

    /** Whether everything that both name says that this label belongs to another scan. */
    public boolean excludes(References scan) {
        return !frames.isEmpty()
                && !scan.frames.isEmpty()
                && Collections.disjoint(frames, scan.frames)
                && Collections.disjoint(series, scan.series)
                && Collections.disjoint(studies, scan.studies);
    }
}
