package org.asyndgan.core.segmentation;

import java.util.List;
import java.util.Map;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.dataset.ClassTable;
import org.asyndgan.imaging.dataset.DatasetException;
import org.asyndgan.imaging.dataset.TrainingSample;

/**
 * The held-out real pairs that all U-Nets of a comparison are scored on.
 *
 * @param sites the pairs of each site by its name, at least one
 * @param classes of the masks
 * @param leastObject pixels that an object must have to count in the object measures
 */
public record TestSet(Map<String, List<TrainingSample>> sites, ClassTable classes, int leastObject) {

    /** @throws DatasetException ADG-214 if none of them shows anything */
    public TestSet {
        if (sites.values().stream().flatMap(List::stream).noneMatch(TestSet::hasForeground)) {
            throw new DatasetException(
                    ErrorCode.LABELS_UNUSABLE,
                    "The labels of the test images of " + String.join(", ", sites.keySet())
                            + " hold only background, so that nothing can be scored. At least one must mark something.");
        }
    }

    static boolean hasForeground(TrainingSample pair) {
        return pair.labels().histogram()[0] < pair.labels().size();
    }
}
