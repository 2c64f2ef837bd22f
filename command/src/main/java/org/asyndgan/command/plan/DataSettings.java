package org.asyndgan.command.plan;

import java.util.Map;
import java.util.Set;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.Fit;
import org.asyndgan.imaging.inspect.DatasetSummary;

/** Fills in the run settings that follow from the data, for {@code train}, {@code experiment} and {@code inspect}. */
public final class DataSettings {

    private DataSettings() {}

    /**
     * Returns the run with the settings that suit the data at its image size.
     *
     * @param summary of the data in the plane that the user specified, if any
     * @param given paths of the settings that the user specified, which are kept
     * @param isPrivate whether the sites use differential privacy, which does not cover body masks
     */
    public static RunSettings apply(
            RunSettings run, Set<String> given, DatasetFolder folder, DatasetSummary summary, boolean isPrivate) {
        boolean scalesToLoadSize = run.image().loadSize() > 0;
        Map<String, Object> settings = summary.settings(
                folder, scalesToLoadSize ? run.image().loadSize() : run.image().size());
        if (given.contains("image.labels")
                && !run.image().labels().equals(summary.classes().values())) {
            settings.keySet().removeAll(Set.of("image.classNames", "image.regions"));
        }

        if (isPrivate) {
            settings.remove("image.body");
        }
        if (run.image().fit() == Fit.CROP) {
            settings.remove("image.views");
        }
        settings.keySet().removeAll(given);
        if (settings.containsKey("image.spacing") && scalesToLoadSize) {
            settings.put("image.loadSize", 0);
        }
        return run.with(settings);
    }

    /** Describes what the networks see, in one line. */
    public static String describe(RunSettings run) {
        RunSettings.ImageSettings image = run.image();
        return "Images: " + image.size() + " x " + image.size() + " pixels"
                + (run.dataset().hasVolumes() ? " of " + image.spacing() + " mm, all " + image.plane() + " slices" : "")
                + ", channels " + String.join(", ", image.channels())
                + (image.body() ? "; the generator also gets body masks (--image-body)" : "");
    }
}
