package org.asyndgan.imaging.inspect;

import java.math.BigInteger;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.problem.Warning;
import org.asyndgan.imaging.problem.WarningCode;

/**
 * Finds identical masks in training and test. They indicate leakage: scans of one patient, such as T1 and FLAIR, listed
 * as two patients.
 */
final class DuplicateMasks {

    /** The minimum foreground size in pixels. Smaller masks may be identical by chance. */
    private static final int MIN_LABELLED = 100;

    /** A mask shared by more than this many images is not patient-specific; it may be a camera's field of view. */
    private static final int MAX_IMAGES = 8;

    /** For each mask, the images that share it, with the split in which each was seen first. */
    private final Map<BigInteger, Map<BigInteger, Split>> groups = new HashMap<>();

    /** Records a mask with the digest of its image. */
    void add(Split split, BigInteger image, CaseFacts.Labels label) {
        if (label.pixels() - label.background() >= MIN_LABELLED) {
            groups.computeIfAbsent(label.digest(), none -> new HashMap<>()).putIfAbsent(image, split);
        }
    }

    Optional<Warning> warning() {
        int shared = groups.values().stream()
                .map(Map::values)
                .filter(splits -> splits.size() <= MAX_IMAGES && splits.stream().anyMatch(split -> split != Split.TEST))
                .mapToInt(splits -> Collections.frequency(splits, Split.TEST))
                .sum();
        return shared == 0
                ? Optional.empty()
                : Optional.of(new Warning(
                        WarningCode.SHARED_MASKS,
                        shared + " test images have exactly the same mask as a training image, which"
                                + " suggests the same patient; this leakage inflates test scores. Give scans of one"
                                + " patient the same id in the patient column of manifest.csv, or keep one scan per"
                                + " patient."));
    }
}
