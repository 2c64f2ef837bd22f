package org.asyndgan.imaging.inspect;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.asyndgan.imaging.dataset.Split;
import org.asyndgan.imaging.dataset.Warning;
import org.asyndgan.imaging.image.RawImage;

/**
 * Finds identical masks in training and test. They indicate leakage: scans of one patient, such as T1 and FLAIR, listed
 * as two patients.
 */
final class DuplicateMasks {

    /** The minimum foreground size in pixels. Smaller masks may be identical by chance. */
    private static final int MIN_LABELLED = 100;

    /** A mask shared by more than this many images is not patient-specific; it may be a camera's field of view. */
    private static final int MAX_IMAGES = 8;

    private final Map<BigInteger, Group> groups = new HashMap<>();

    /** The images that share one mask. */
    private static final class Group {

        private final Set<BigInteger> images = new HashSet<>();
        private int tested;
        private int trained;
    }

    /** Records a mask with the digest of its image. */
    void add(Split split, BigInteger image, RawImage label, BigInteger labelDigest) {
        if (label.size() - label.histogram()[0] < MIN_LABELLED) {
            return;
        }
        Group group = groups.computeIfAbsent(labelDigest, none -> new Group());
        if (group.images.add(image)) {
            group.tested += split == Split.TEST ? 1 : 0;
            group.trained += split == Split.TEST ? 0 : 1;
        }
    }

    Optional<Warning> warning() {
        int shared = groups.values().stream()
                .filter(group -> group.trained > 0 && group.images.size() <= MAX_IMAGES)
                .mapToInt(group -> group.tested)
                .sum();
        return shared == 0
                ? Optional.empty()
                : Optional.of(
                        Warning.serious(shared + " test images have exactly the same mask as a training image, which"
                                + " suggests the same patient; this leakage inflates test scores. Give scans of one"
                                + " patient the same id in the patient column of manifest.csv, or keep one scan per"
                                + " patient."));
    }
}
