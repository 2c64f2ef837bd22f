package org.asyndgan.imaging.profile;

import java.util.Map;
import java.util.Set;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.scan.DatasetSettings;

/**
 * How a run's classes are numbered and what they look like.
 *
 * @param sourcePixels for pictures, the side of one of the run's pixels in pixels of its typical real picture
 * @param usual by label value, with lengths in mm or in pixels of that picture; empty if the run was not planned from data
 * @param optional the label values among those that some patients lack, as they may a lesion or a gall bladder
 */
public record RunProfile(
        ClassTable classes,
        DatasetSettings settings,
        double sourcePixels,
        Map<Integer, ClassProfile> usual,
        Set<Integer> optional) {}
