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
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.imaging.metric.SegmentationScore;

/**
 * The score of one U-Net on the {@linkplain TestSet test cases}.
 *
 * @param name the training data: {@link #ASYNDGAN}, {@link #REAL_ALL}, {@link #REAL} + site, or {@link #BOTH} + site
 * @param samples number of training samples
 * @param score the score on all test cases
 * @param sites the score on each site's test cases, by site name
 */
public record UNetScore(String name, int samples, SegmentationScore score, Map<String, SegmentationScore> sites) {

    /** The name of the U-Net trained on synthetic images only. */
    public static final String ASYNDGAN = "asyndgan";

    /** The name of the U-Net trained on the pooled real images of all sites, which is the upper bound. */
    public static final String REAL_ALL = "real-all";

    /** The name prefix of a U-Net trained on the real images of one site. */
    public static final String REAL = "real-";

    /** The name prefix of a U-Net trained on synthetic images and one site's real images. */
    public static final String BOTH = ASYNDGAN + "+" + REAL;

    private static final ObjectMapper JSON = new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);

    public UNetScore {
        sites = Collections.unmodifiableMap(new TreeMap<>(sites));
    }

    public static UNetScore read(Path file) {
        try {
            return JSON.readValue(file.toFile(), UNetScore.class);
        } catch (IOException e) {
            throw new CodedException(
                    ErrorCode.SCORE_UNREADABLE,
                    "The score in " + file + " cannot be read: " + FileErrors.reason(e)
                            + ". Use the score.json of a trainer that has finished; see its log.",
                    e);
        }
    }

    /** Writes the score atomically as JSON. */
    public void writeTo(Path file) throws IOException {
        AtomicFile.write(file, fresh -> Files.write(fresh, JSON.writeValueAsBytes(this)));
    }

    /** Returns the Dice score averaged over the classes, in [0, 1]. */
    public double dice() {
        return score.dice();
    }
}
