package org.asyndgan.segmentation.prediction;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.scan.Scan;
import org.asyndgan.imaging.volume.Slices;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.unet.region.MaskCleanup;
import org.asyndgan.unet.region.RegionMask;
import org.asyndgan.unet.region.TrainedRegion;
import org.asyndgan.unet.region.TrainedRegion.Organ;
import org.asyndgan.unet.region.TrainedRegion.Span;

/** Decides whether a scan's mask is cleaned, written as the network has predicted it, or refused. */
public record ScanCleanup(RunSettings run, Optional<TrainedRegion> region) {

    /** A slab with less than this share of the region's length cannot show enough of the organs to find them. */
    private static final double MIN_LENGTH = 0.5;

    /** Names the classes that can lose stray pieces, and those that cannot; empty if a network's masks are not cleaned. */
    public static Optional<String> describe(NetworkFile file) {
        return file.run()
                .flatMap(run -> TrainedRegion.in(file).map(region -> {
                    List<Integer> organs =
                            region.organs().stream().map(Organ::index).toList();
                    String others = names(
                            run, IntStream.range(1, run.classTable().classes()).filter(k -> !organs.contains(k)));
                    return "Stray pieces of these organs are removed: "
                            + names(run, organs.stream().mapToInt(k -> k)) + "."
                            + (others.isEmpty() ? "" : " These classes keep all their pieces: " + others + ".");
                }));
    }

    private static String names(RunSettings run, IntStream classes) {
        return classes.mapToObj(run.classTable()::name).collect(Collectors.joining(", "));
    }

    /** Fails with ADG-627 if the scan is larger than the training volumes, and their region is not in it. */
    RegionMask of(Scan scan, LabelMap predicted) {
        boolean isAlike =
                scan.volume().map(Slices::plane).equals(Optional.of(run.image().plane()));
        if (region.isEmpty() || !isAlike) {
            return new RegionMask.Unsearched(predicted);
        }
        List<Span> spans = region.get().spans();
        boolean isSlab = scan.slices() * scan.spacing()[0]
                < MIN_LENGTH * spans.getFirst().length();
        RegionMask result = MaskCleanup.of(region.get(), predicted, scan.slices(), scan.spacing());
        return switch (result) {
            case RegionMask.Missed missed when missed.isLarger() && !isSlab -> throw notFound(scan, spans);
            case RegionMask.Missed _, RegionMask.Found _, RegionMask.Unsearched _ -> result;
        };
    }

    private CodedException notFound(Scan scan, List<Span> spans) {
        return new CodedException(
                ErrorCode.PREDICTION_INPUT_INVALID,
                "Image " + scan.files().first()
                        + " does not seem to show the region that the network was trained on, because "
                        + names(run, region.orElseThrow().organs().stream().mapToInt(Organ::index))
                        + " were not found as they lie there. Check its body part, orientation and pixel spacing. If they are right, crop it to that region: "
                        + Math.round(spans.get(2).length()) + " x "
                        + Math.round(spans.get(1).length()) + " mm, and "
                        + Math.round(spans.get(0).length()) + " mm across the slices.");
    }
}
