package org.asyndgan.core.segmentation;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.asyndgan.base.AtomicFile;
import org.asyndgan.imaging.metric.SegmentationScore;

/**
 * The score of one U-Net on the {@linkplain TestSet test samples}.
 *
 * @param name its training data: {@link #ASYNDGAN}, {@link #REAL_ALL}, or {@link #REAL} or {@link #BOTH} and a site
 * @param pairs number of training samples
 * @param score on all test samples
 * @param sites on the test samples of each site, by name
 */
public record UNetScore(String name, int pairs, SegmentationScore score, Map<String, SegmentationScore> sites) {

    /** Synthetic images alone. */
    public static final String ASYNDGAN = "asyndgan";

    /** The pooled real images of all sites: the upper bound. */
    public static final String REAL_ALL = "real-all";

    /** Prefix: the real images of one site. */
    public static final String REAL = "real-";

    /** Prefix: synthetic images and the real ones of one site. */
    public static final String BOTH = ASYNDGAN + "+" + REAL;

    private static final ObjectMapper JSON = new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);

    public UNetScore {
        sites = Collections.unmodifiableMap(new TreeMap<>(sites));
    }

    public static UNetScore read(Path file) throws IOException {
        return JSON.readValue(file.toFile(), UNetScore.class);
    }

    /** Writes the score atomically as JSON. */
    public void writeTo(Path file) throws IOException {
        AtomicFile.write(file, fresh -> Files.write(fresh, JSON.writeValueAsBytes(this)));
    }

    /** Mean over the classes, in [0, 1]. */
    public double dice() {
        return score.dice();
    }
}
