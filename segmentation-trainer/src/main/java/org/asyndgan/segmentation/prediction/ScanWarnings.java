package org.asyndgan.segmentation.prediction;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.inspect.Conventions;
import org.asyndgan.imaging.scan.Scan;
import org.asyndgan.imaging.volume.Slices;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.unet.BrightnessRange;

/** Finds how a scan differs from a network's training data, and what keeps its mask from fitting it in other tools. */
record ScanWarnings(RunSettings run, Optional<BrightnessRange> brightness) {

    private static final double MAX_COARSENING = 2;
    private static final double MAX_THICKENING = 3;
    private static final double MAX_FIELD = 1.5;
    private static final double MIN_FIELD = 1.0 / 3;
    private static final double MAX_LENGTH = 1.5;

    /** Returns sentences that name no case, so that cases can be listed by warning. */
    List<String> of(Scan scan, LabelMap mask) {
        List<String> warnings = new ArrayList<>();
        List<String> organs = new Conventions(run.profile()).unusualOrgans(scan, mask);
        double length = relativeLength(scan);
        // The organs of such a scan are unusual whatever its header says.
        if (length > MAX_LENGTH) {
            warnings.add(
                    "The scan is about " + Math.round(length) + " times as long as the "
                            + Math.round(run.image().length())
                            + " mm of the training, so the mask may have false organs in regions that the network has not seen. Crop the scan like the training scans.");
        } else if (!organs.isEmpty()) {
            warnings.add("These classes are missing, or far from their intensity, size or place in the training: "
                    + Listing.some(organs) + ". Look at the mask, and check the scan's orientation and pixel spacing.");
        }
        Resize size = scan.scaled(run.dataset());
        if (run.dataset().hasVolumes()) {
            warnings.addAll(ofGrid(scan, size));
        } else if (scan.volume().isPresent()) {
            warnings.add("The network was trained on pictures, so the spacing and plane of volumes cannot be matched.");
        }
        FloatTensor middle = scan.normalized(run.dataset(), size).apply(scan.slices() / 2);
        if (scan.isBlank()) {
            warnings.add("The image shows nothing but noise, so its mask is empty.");
        } else if (IntStream.range(0, middle.size()).allMatch(p -> middle.at(p) == middle.at(0))) {
            warnings.add("The middle slice is empty. Check that the scan is complete.");
        } else if (brightness.filter(range -> range.excludes(middle)).isPresent()) {
            warnings.add(
                    "The image is brighter or darker than the training images. Check that it is of the same kind, and no negative.");
        }
        if (scan.isTurned()) {
            warnings.add("The mask fits the picture after its EXIF rotation, which some tools ignore.");
        }
        scan.volume()
                .flatMap(Slices::overlayProblem)
                .ifPresent(why -> warnings.add("Other tools may not lay the mask over the scan: " + why + "."));
        return warnings;
    }

    /** The scan's extent across its slices, divided by that of the training; 0 if the two cannot be compared. */
    private double relativeLength(Scan scan) {
        boolean isAlike =
                scan.volume().map(Slices::plane).equals(Optional.of(run.image().plane()));
        return isAlike && run.image().length() > 0
                ? scan.slices() * scan.spacing()[0] / run.image().length()
                : 0;
    }

    private List<String> ofGrid(Scan scan, Resize size) {
        RunSettings.ImageSettings image = run.image();
        List<String> warnings = new ArrayList<>();
        if (!scan.volume().orElseThrow().isPlaced()) {
            warnings.add("The header has no orientation, so the mask is wrong unless the voxels are stored"
                    + " in the orientation that the network has learnt. Convert the scan again from its source.");
        }
        if (scan.volume().orElseThrow().plane() != image.plane()) {
            warnings.add(
                    "The volume is a stack in another plane than the network's, " + image.plane()
                            + ", and was cut as acquired. Its mask is poor unless the network was also trained on such slices.");
        }
        if (Math.max(scan.spacing()[1], scan.spacing()[2]) > MAX_COARSENING * image.spacing()) {
            warnings.add("The pixels are much coarser than the network's " + image.spacing()
                    + " mm, so small structures may be missed.");
        }
        if (run.geometry().asksForVolumes() && scan.spacing()[0] > MAX_THICKENING * image.sliceSpacing()) {
            warnings.add("The slices are much thicker than the " + image.sliceSpacing()
                    + " mm of the training, so outlines may be poor.");
        }
        double field = (double) Math.max(size.height(), size.width()) / image.size();
        if (field > MAX_FIELD || field < MIN_FIELD) {
            warnings.add(
                    "The field of view is much " + (field > 1 ? "larger" : "smaller") + " than the "
                            + Math.round(image.size() * image.spacing())
                            + " mm of the training. Check the spacing in the header, and crop the scan like the training scans.");
        }
        return warnings;
    }
}
