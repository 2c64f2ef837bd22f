package org.asyndgan.imaging.layout;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.asyndgan.imaging.names.SiteName;
import org.asyndgan.imaging.patients.Split;

/**
 * The nnU-Net v2 layout: {@code Dataset001_Mercy/imagesTr/CASE_0000.png} with {@code labelsTr/CASE.png}; test cases are
 * in {@code imagesTs} and {@code labelsTs}.
 */
public final class NnUnet {

    private static final String TRAINING = "Tr";
    private static final String TEST = "Ts";
    private static final Pattern DATASET = Pattern.compile("(?:Dataset|Task)\\d+_(.+)");

    private NnUnet() {}

    /** Whether a folder has this layout. */
    public static boolean isOne(Path site) {
        return Files.isDirectory(site.resolve("images" + TRAINING));
    }

    /**
     * The suffixes of a site's {@code images} and {@code labels} folders: Tr and possibly Ts for nnU-Net, or the empty
     * string for other layouts.
     */
    public static List<String> endings(Path site) {
        if (!isOne(site)) {
            return List.of("");
        }
        boolean isTested =
                Files.isDirectory(site.resolve("images" + TEST)) && Files.isDirectory(site.resolve("labels" + TEST));
        return isTested ? List.of(TRAINING, TEST) : List.of(TRAINING);
    }

    /** The split that an image's folder implies; empty if the site has no labelled test folder. */
    public static Optional<Split> split(Path site, Path image) {
        return endings(site).contains(TEST)
                ? Optional.of(image.startsWith(site.resolve("images" + TEST)) ? Split.TEST : Split.TRAIN)
                : Optional.empty();
    }

    /** Returns the site name, which is derived from the folder name; for nnU-Net, without {@code DatasetNNN_}. */
    static String site(Path folder, String called) {
        Matcher dataset = DATASET.matcher(called);
        return SiteName.of(isOne(folder) && dataset.matches() ? dataset.group(1) : called);
    }
}
