package org.asyndgan.imaging.dataset;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.asyndgan.base.ErrorCode;

/**
 * The nnU-Net v2 layout: {@code Dataset001_Mercy/imagesTr/CASE_0000.png} with {@code labelsTr/CASE.png}; test cases are
 * in {@code imagesTs} and {@code labelsTs}.
 */
public final class NnUnet {

    private static final String TRAINING = "Tr";
    private static final String TEST = "Ts";
    private static final Pattern CHANNEL = Pattern.compile("(.+)_(\\d{4})");
    private static final Pattern DATASET = Pattern.compile("Dataset\\d+_(.+)");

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
                ? Optional.of(image.getParent().endsWith("images" + TEST) ? Split.TEST : Split.TRAIN)
                : Optional.empty();
    }

    /**
     * The case id that matches an image to its label: the base name without nnU-Net's channel suffix.
     *
     * @param base name of the image without its extension
     * @throws DatasetException ADG-222 if the image is not the first channel
     */
    public static String caseOf(Path image, String base) {
        Matcher channel = CHANNEL.matcher(base);
        if (!image.getParent().getFileName().toString().matches("images(Tr|Ts)") || !channel.matches()) {
            return base;
        }
        if (!channel.group(2).equals("0000")) {
            throw new DatasetException(
                    ErrorCode.SEVERAL_CHANNEL_FILES,
                    "Image " + image + " is an additional channel of case " + channel.group(1)
                            + ", but only one file per case is supported, grey or RGB. Keep the channel that matters"
                            + " most, as " + channel.group(1) + "_0000.");
        }
        return channel.group(1);
    }

    public static String site(Path dataset) {
        return site(dataset, dataset.toAbsolutePath().normalize().getFileName().toString());
    }

    /** Returns the site name, which is the folder name; for nnU-Net, in lower case without {@code DatasetNNN_}. */
    static String site(Path folder, String called) {
        Matcher dataset = DATASET.matcher(called);
        return isOne(folder) ? (dataset.matches() ? dataset.group(1) : called).toLowerCase(Locale.ROOT) : called;
    }
}
