package org.asyndgan.command.plan;

import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.Fit;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.inspect.ImageSurvey;
import org.asyndgan.imaging.volume.Plane;

/** Fills in the run settings that follow from the data, for {@code train}, {@code experiment} and {@code inspect}. */
public final class DataSettings {

    /** The largest size that the sites' default policy allows. */
    private static final int MAX_SIZE = 512;

    private static final int VOLUME_PATCH = 64;

    /** Smaller differences in resolution come from rounding the image size. */
    private static final double COARSER = 1.05;

    private DataSettings() {}

    /**
     * Returns the run with the settings that suit the data. Volumes keep their resolution unless a size or spacing is given.
     *
     * @param summary of the data in the plane that the user specified, if any
     * @param given paths of the settings that the user specified, which are kept
     * @param isPrivate whether the sites use differential privacy, which does not cover body masks
     */
    public static RunSettings apply(
            RunSettings run, Set<String> given, DatasetFolder folder, DatasetSummary summary, boolean isPrivate) {
        requirePlane(run.image().plane(), summary.images().plane());
        boolean scalesToLoadSize = run.image().loadSize() > 0;
        Map<String, Object> settings = summary.settings(
                folder, scalesToLoadSize ? run.image().loadSize() : run.image().size());
        if (given.contains("image.labels")
                && !run.image().labels().equals(summary.classes().values())) {
            settings.keySet().removeAll(Set.of("image.classNames", "image.regions"));
        }
        if (summary.images().plane() != Plane.NONE) {
            settings.put("image.patch", Math.max(VOLUME_PATCH, run.sizeMultiple()));
            if (!given.contains("image.size") && !scalesToLoadSize) {
                settings.putAll(wholeSlices(run, summary.images()));
            }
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
        RunSettings fitted = run.with(settings);
        if (given.contains("segmentation.batchSize") || !fitted.dataset().hasVolumes()) {
            return fitted;
        }
        // The U-Nets' larger patches come in smaller batches, so that a step costs the same.
        double ratio = Math.pow((double) fitted.patchSize() / fitted.uNetPatchSize(), 2);
        return fitted.with("segmentation.batchSize", (int)
                Math.max(1, Math.round(run.segmentation().batchSize() * ratio)));
    }

    /** Refuses a plane that would only mislabel the synthetic volumes. */
    private static void requirePlane(Plane requested, Plane found) {
        if (requested != Plane.NONE && found != Plane.NONE && requested != found) {
            throw new IllegalArgumentException("Most volumes are " + found
                    + " stacks, which are cut as acquired and not in the " + requested + " plane; omit --image-plane");
        }
    }

    /** The image size that holds whole slices at the run's spacing or, if it has none, at the data's own. */
    private static Map<String, Object> wholeSlices(RunSettings run, ImageSurvey images) {
        double spacing = run.image().spacing() > 0 ? run.image().spacing() : images.pixelSpacing();
        int unit = run.sizeMultiple();
        long size = (Math.round(images.fieldOfView() / spacing) + unit - 1) / unit * unit;
        if (size > MAX_SIZE && run.image().spacing() > 0) {
            throw new IllegalArgumentException("At --image-spacing " + spacing + ", whole slices need " + size
                    + " pixels, more than the usual limit of " + MAX_SIZE
                    + "; choose a larger spacing, or set --image-size, to which they are cropped");
        }
        if (size > MAX_SIZE) {
            return Map.of(
                    "image.size",
                    MAX_SIZE,
                    "image.spacing",
                    images.scale(MAX_SIZE).get("image.spacing"));
        }
        return Map.of("image.size", (int) Math.max(16, size), "image.spacing", spacing);
    }

    private static String coarser(RunSettings run, ImageSurvey images) {
        double factor = run.dataset().hasVolumes()
                ? run.image().spacing() / images.pixelSpacing()
                : run.image().sourcePixels();
        return factor < COARSER
                ? ""
                : String.format(
                        Locale.ROOT,
                        ". That is %.1f times coarser than the data; see --image-size and --image-spacing",
                        factor);
    }

    /** Describes what the networks see, in one line. */
    public static String describe(RunSettings run, DatasetSummary summary) {
        RunSettings.ImageSettings image = run.image();
        return "Images: " + image.size() + " x " + image.size() + " pixels"
                + (run.dataset().hasVolumes() ? " of " + image.spacing() + " mm, all " + image.plane() + " slices" : "")
                + (run.asksForVolumes() ? ", " + image.sliceSpacing() + " mm apart" : "")
                + (run.patchSize() < image.size() ? ", trained in patches of " + run.patchSize() : "")
                + ", channels " + String.join(", ", image.channels())
                + (image.body() ? "; the generator also gets body masks (--image-body)" : "")
                + coarser(run, summary.images());
    }
}
