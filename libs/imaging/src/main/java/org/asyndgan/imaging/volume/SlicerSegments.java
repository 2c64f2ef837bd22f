package org.asyndgan.imaging.volume;

import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.asyndgan.imaging.volume.VolumeFiles.Segment;

/** The segments that 3D Slicer names in the header of an NRRD file. ITK keeps these fields when it converts one to MetaImage. */
public final class SlicerSegments {

    private SlicerSegments() {}

    /** Returns none for an ordinary volume, whatever the file is called. */
    static List<Segment> in(TextHeader header, Path file) {
        List<Segment> segments = new ArrayList<>();
        for (int n = 0;
                header.text("Segment" + n + "_Name", "Segment" + n + "_ID").isPresent();
                n++) {
            String key = "Segment" + n;
            String name = header.text(key + "_Name", key + "_ID").orElseThrow();
            // Before Slicer 4.11, each segment had a binary layer and neither of these fields.
            int value = header.integer(key + "_LabelValue", Segment.ANY);
            int layer = header.integer(key + "_Layer", value == Segment.ANY ? n : 0);
            segments.add(new Segment(Normalizer.normalize(name, Normalizer.Form.NFC), file, layer, value));
        }
        return segments;
    }

    /** Whether the name is one that Slicer gives to a new segment. */
    static boolean isUnnamed(Segment segment) {
        return segment.name().matches("Segment_\\d+");
    }

    /** The value under which each segment of a file is stored. */
    public static Map<String, Integer> storedValues(Path label) {
        return Files.isDirectory(label)
                ? Map.of()
                : VolumeFiles.segments(label).stream()
                        .collect(Collectors.toMap(Segment::name, segment -> Math.max(1, segment.value()), Math::min));
    }
}
