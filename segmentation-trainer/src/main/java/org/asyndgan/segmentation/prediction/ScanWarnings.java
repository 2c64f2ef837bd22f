package org.asyndgan.segmentation.prediction;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.image.Box;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.inspect.Conventions;
import org.asyndgan.imaging.scan.Scan;
import org.asyndgan.imaging.volume.Slices;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.unet.BrightnessRange;
import org.asyndgan.unet.region.RegionMask;
import org.asyndgan.unet.region.TrainedRegion;
import org.asyndgan.unet.region.TrainedRegion.Span;

/** Finds how a scan differs from a network's training data, and what keeps its mask from fitting it in other tools. */
record ScanWarnings(
        RunSettings run, Optional<BrightnessRange> brightness, Optional<TrainedRegion> region, boolean writesDicom) {

    private static final double MAX_COARSENING = 2;
    private static final double MAX_THICKENING = 3;
    private static final double MAX_FIELD = 1.5;
    private static final double MIN_FIELD = 1.0 / 3;
    private static final double MAX_LENGTH = 1.5;

    /** Returns sentences that name no case, so that cases can be listed by warning. */
    List<String> of(Scan scan, RegionMask result) {
        List<String> warnings = new ArrayList<>(ofAnatomy(scan, result));
        Resize size = scan.scaled(run.dataset());
        Optional<List<Span>> place = placeInLargerScan(result);
        if (run.dataset().hasVolumes()) {
            warnings.addAll(ofGrid(scan));
            if (place.isEmpty()) {
                ofField(size).ifPresent(warnings::add);
            }
        } else if (scan.volume().isPresent()) {
            warnings.add("The network was trained on pictures, so the spacing and plane of volumes cannot be matched.");
        }
        FloatTensor middle = middleSlice(scan, size, place);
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
                .filter(_ -> !writesDicom)
                .flatMap(Slices::overlayProblem)
                .ifPresent(why -> warnings.add("Other tools may not lay the mask over the scan: " + why + "."));
        return warnings;
    }

    private List<String> ofAnatomy(Scan scan, RegionMask result) {
        return switch (result) {
            case RegionMask.Missed _ ->
                List.of(
                        "The organs were not found as they lie in the training, so the mask is not cleaned, and its organs may be false. Check that the scan shows all of their region, and check its orientation and pixel spacing.");
            case RegionMask.Found found -> LazyList.concat(List.of(ofRegion(found), ofOrgans(scan, found)));
            // The organs of such a scan are unusual whatever its header says.
            case RegionMask.Unsearched _
            when relativeLength(scan) > MAX_LENGTH ->
                List.of(
                        "The scan is about " + Math.round(relativeLength(scan)) + " times as long as the "
                                + Math.round(run.image().length())
                                + " mm of the training, and this network cannot find that region, which takes organs and a training with a release after 0.8.0. Its findings elsewhere may be false. Crop the scan to the region, or disregard them.");
            case RegionMask.Unsearched _ -> ofOrgans(scan, result);
        };
    }

    private List<String> ofRegion(RegionMask.Found found) {
        List<String> warnings = new ArrayList<>();
        if (found.isLarger() && region.orElseThrow().organs().size() == 1) {
            warnings.add(
                    "The scan is larger than those of the training, and a single organ cannot confirm their region. Check that the mask shows the right structure.");
        }
        if (!found.displaced().isEmpty()) {
            warnings.add(
                    "The largest piece of these organs was removed, because it lay elsewhere than in the training: "
                            + names(found.displaced()) + ". Check that they are complete.");
        }
        if (!found.cut().isEmpty()) {
            warnings.add("These organs ran on beyond the region of the training, and were cut off where it ends: "
                    + names(found.cut()) + ". Check that end.");
        }
        if (found.isLarger() && !found.outside().isEmpty()) {
            warnings.add("These classes also lie outside the region of the training: " + names(found.outside())
                    + ". Check them there, because they may be false or incomplete.");
        }
        return warnings;
    }

    private String names(List<Integer> classes) {
        return Listing.some(classes.stream().map(run.classTable()::name).toList());
    }

    private List<String> ofOrgans(Scan scan, RegionMask result) {
        double[] spacing = scan.spacing();
        Box view = placeInLargerScan(result)
                .map(place -> box(place, spacing[1], spacing[2]))
                .orElse(new Box(0, 0, scan.height(), scan.width()));
        List<String> organs = new Conventions(run.profile()).unusualOrgans(scan, result.mask(), view);
        return organs.isEmpty()
                ? List.of()
                : List.of("These classes are missing, or far from their intensity, size or place in the training: "
                        + Listing.some(organs)
                        + ". Look at the mask, and check the scan's orientation and pixel spacing.");
    }

    private static Optional<List<Span>> placeInLargerScan(RegionMask result) {
        return switch (result) {
            case RegionMask.Found found when found.isLarger() -> Optional.of(found.place());
            case RegionMask.Found _, RegionMask.Missed _, RegionMask.Unsearched _ -> Optional.empty();
        };
    }

    /** The region in pixels of these sides. It may extend beyond the scan. */
    private static Box box(List<Span> place, double rowSpacing, double columnSpacing) {
        return new Box(
                (int) Math.round(place.get(1).from() / rowSpacing),
                (int) Math.round(place.get(2).from() / columnSpacing),
                (int) Math.ceil(place.get(1).length() / rowSpacing),
                (int) Math.ceil(place.get(2).length() / columnSpacing));
    }

    /** The middle slice of the region, or else of the scan, as the network gets it. */
    private FloatTensor middleSlice(Scan scan, Resize size, Optional<List<Span>> place) {
        IntFunction<FloatTensor> slices = scan.normalized(run.dataset(), size);
        if (place.isEmpty()) {
            return slices.apply(scan.slices() / 2);
        }
        Span across = place.get().getFirst();
        int z = Math.clamp((long) ((across.from() + across.to()) / 2 / scan.spacing()[0]), 0, scan.slices() - 1);
        Box view = box(place.get(), run.image().spacing(), run.image().spacing());
        return view.resized(view.height(), view.width(), new Box(0, 0, size.height(), size.width()))
                .of(slices.apply(z));
    }

    /** The scan's extent across its slices, divided by that of the training; 0 if the two cannot be compared. */
    private double relativeLength(Scan scan) {
        boolean isAlike =
                scan.volume().map(Slices::plane).equals(Optional.of(run.image().plane()));
        return isAlike && run.image().length() > 0
                ? scan.slices() * scan.spacing()[0] / run.image().length()
                : 0;
    }

    private List<String> ofGrid(Scan scan) {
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
        return warnings;
    }

    /** Without a region, only the network's input is known. It includes padding, so the warning does not state its size. */
    private Optional<String> ofField(Resize size) {
        Optional<Double> trained = region.map(
                one -> Math.max(one.spans().get(1).length(), one.spans().get(2).length()));
        double spacing = run.image().spacing();
        double field = Math.max(size.height(), size.width())
                * spacing
                / trained.orElse(run.image().size() * spacing);
        if (field >= MIN_FIELD && field <= MAX_FIELD) {
            return Optional.empty();
        }
        return Optional.of("The field of view is much " + (field > 1 ? "larger" : "smaller") + " than "
                + trained.map(side -> "the " + Math.round(side) + " mm").orElse("that")
                + " of the training. Check the pixel spacing in the header. If that is right, "
                + (field > 1
                        ? "findings outside the region of the training may be false."
                        : "the scan shows too little of the region of the training."));
    }
}
