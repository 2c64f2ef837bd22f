package org.asyndgan.imaging.inspect;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.problem.Warning;
import org.asyndgan.imaging.problem.WarningCode;

/** Finds duplicate images and shared masks by hashing their pixels. Constant images are not counted as duplicates. */
final class DuplicateImages {

    private static final int MAX_NOTES = 3;

    private final Map<BigInteger, Place> seen = new HashMap<>();
    private final List<String> notes = new ArrayList<>();
    private final DuplicateMasks masks = new DuplicateMasks();
    private int across;
    private int within;

    /** Where an image was seen first. */
    private record Place(String name, Split split) {}

    /** Records a case, and returns a hash of its image, label, patient and split. */
    int add(String site, CaseFiles file, CaseFacts.Pixels image, CaseFacts.Labels label) {
        BigInteger digest = image.digest();
        masks.add(file.split(), digest, label);
        Place place = new Place(site + "/" + file.name(), file.split());
        Place duplicate = image.isUniform() ? null : seen.putIfAbsent(digest, place);
        if (duplicate != null) {
            boolean isAcross = (duplicate.split() == Split.TEST) != (place.split() == Split.TEST);
            across += isAcross ? 1 : 0;
            within += isAcross ? 0 : 1;
            if (notes.size() < MAX_NOTES) {
                notes.add("Duplicate images: " + duplicate.name() + " and " + place.name());
            }
        }
        return Objects.hash(
                digest,
                image.hashOfAllChannels(),
                label.digest(),
                label.hashOfIgnored(),
                file.group(),
                file.split().name());
    }

    /** Names the first few duplicates. */
    List<String> notes() {
        return List.copyOf(notes);
    }

    /** Returns the warnings. They name no images, so they are safe to log. */
    List<Warning> warnings() {
        List<Warning> warnings = new ArrayList<>();
        if (across > 0) {
            warnings.add(new Warning(
                    WarningCode.SHARED_IMAGES,
                    across + " images are identical in the training and test sets; this leakage"
                            + " inflates test scores. Remove the duplicates."));
        }
        if (within > 0) {
            warnings.add(new Warning(WarningCode.DUPLICATE_IMAGES, within + " images are exact duplicates."));
        }
        masks.warning().ifPresent(warnings::add);
        return warnings;
    }
}
