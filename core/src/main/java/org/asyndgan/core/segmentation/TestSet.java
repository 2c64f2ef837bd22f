package org.asyndgan.core.segmentation;

import java.util.List;
import java.util.Map;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.dataset.ClassTable;
import org.asyndgan.imaging.dataset.DatasetException;
import org.asyndgan.imaging.dataset.TrainingSample;

/**
 * The held-out real samples that all U-Nets of a comparison are scored on.
 *
 * @param sites the samples by site name; at least one
 * @param minObjectSize minimum object size in pixels for the object-level metrics
 */
public record TestSet(Map<String, List<TrainingSample>> sites, ClassTable classes, int minObjectSize) {

    /** Throws {@link DatasetException} (ADG-214) if no sample has any foreground. */
    public TestSet {
        if (sites.values().stream().flatMap(List::stream).noneMatch(TestSet::hasForeground)) {
            throw new DatasetException(
                    ErrorCode.LABELS_UNUSABLE,
                    "The labels of the test images of " + String.join(", ", sites.keySet())
                            + " contain only background and cannot be scored. At least one must contain foreground.");
        }
    }

    static boolean hasForeground(TrainingSample sample) {
        return sample.labels().histogram()[0] < sample.labels().size();
    }
}
