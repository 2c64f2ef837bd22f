package org.asyndgan.imaging.inspect;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import org.asyndgan.imaging.dataset.Augmentation;
import org.asyndgan.imaging.dataset.CaseFiles;
import org.asyndgan.imaging.dataset.Modality;
import org.asyndgan.imaging.dataset.Names;
import org.asyndgan.imaging.dataset.Split;
import org.asyndgan.imaging.dataset.Warning;
import org.asyndgan.imaging.dataset.WarningCode;
import org.asyndgan.imaging.volume.Plane;

/** Collects the channels and geometry of cases, and derives from them the image settings of a run. */
public final class ImageSurvey {

    /** The share of volumes that fit into a training image whole; the others are cropped at random. */
    private static final double FITTING_VOLUMES = 0.9;

    /** Pictures whose sizes or sides differ by less than this factor count as alike. */
    private static final double ALIKE = 1.25;

    private static final int MAX_VIEWS = 32;

    private final Set<List<Modality>> channelLists = new LinkedHashSet<>();

    /** The highest number of each channel. A site that lacks a channel may have lowered those of the later ones. */
    private final Map<String, Integer> numbers = new HashMap<>();

    private final Map<String, String> trained = new LinkedHashMap<>();
    private final List<Extent> extents = new ArrayList<>();
    private final Laterality laterality = new Laterality();

    /** The size of a case: its sides in mm for a volume, otherwise in pixels, and its shorter side in pixels. */
    private record Extent(
            Plane plane, double shorter, double longer, int pixels, double pixelSpacing, double sliceSpacing) {}

    void add(CaseFiles file, CaseFacts facts) {
        CaseFacts.Channels channels = facts.channels();
        channelLists.add(channels.suggested());
        for (int c = 0; c < channels.numbers().size(); c++) {
            numbers.merge(key(channels.names().get(c)), channels.numbers().get(c), Math::max);
        }
        CaseFacts.Grid grid = facts.grid();
        double high = grid.height() * grid.rowSpacing();
        double wide = grid.width() * grid.columnSpacing();
        extents.add(new Extent(
                grid.plane(),
                Math.min(high, wide),
                Math.max(high, wide),
                Math.min(grid.height(), grid.width()),
                Math.min(grid.rowSpacing(), grid.columnSpacing()),
                grid.sliceSpacing()));
        if (file.split() == Split.TRAIN) {
            channels.names().forEach(name -> trained.putIfAbsent(key(name), name));
            laterality.add(file.group(), facts.label().moments());
        }
    }

    void addAll(String site, ImageSurvey other) {
        channelLists.addAll(other.channelLists);
        other.numbers.forEach((name, number) -> numbers.merge(name, number, Math::max));
        extents.addAll(other.extents);
        other.trained.forEach(trained::putIfAbsent);
        laterality.addAll(site, other.laterality);
    }

    /** The channels of all cases, in the order of their numbers. RGB includes grey. */
    public List<Modality> channels() {
        if (channelLists.stream().anyMatch(list -> Modality.names(list).equals(Modality.RGB))) {
            return Modality.RGB.stream().map(Modality::parse).toList();
        }
        if (plane() == Plane.NONE && channelLists.stream().allMatch(list -> list.size() == 1)) {
            return List.of(Modality.grey(channelLists.stream().flatMap(List::stream)));
        }
        Map<String, Modality> byName = new LinkedHashMap<>();
        channelLists.forEach(
                list -> list.forEach(channel -> byName.merge(key(channel.name()), channel, Modality::merged)));
        List<Modality> all = byName.values().stream()
                .sorted(Comparator.comparing(channel -> numbers.get(key(channel.name()))))
                .toList();
        // Cases without names are matched to the named channels by number.
        List<Modality> named = all.stream()
                .filter(channel -> !channel.name().matches("channel\\d"))
                .toList();
        return named.isEmpty() ? all : named;
    }

    /** The channel names of the training cases, or of all cases if those have no more or none is for training. */
    List<String> trainedChannels() {
        List<String> all = Modality.names(channels());
        return trained.isEmpty() || trained.size() >= all.size() ? all : List.copyOf(trained.values());
    }

    private static String key(String name) {
        return Names.channelKey(name);
    }

    /** Whether some cases lack a channel that others have. */
    public boolean lacksChannels() {
        int all = channels().size();
        return !Modality.names(channels()).equals(Modality.RGB)
                && channelLists.stream().anyMatch(list -> list.size() < all);
    }

    /** The most common acquisition plane; {@link Plane#NONE} if any case is a picture. */
    public Plane plane() {
        List<Plane> planes = extents.stream().map(Extent::plane).toList();
        return planes.contains(Plane.NONE)
                ? Plane.NONE
                : Collections.max(
                        EnumSet.copyOf(planes), Comparator.comparing(plane -> Collections.frequency(planes, plane)));
    }

    boolean hasSeveralPlanes() {
        return extents.stream().map(Extent::plane).distinct().count() > 1;
    }

    /** The strongest augmentation that keeps each class on its side. */
    public Augmentation symmetryLimit() {
        return laterality.limit();
    }

    /** A quantile of the shorter side in pixels; 0 gives the minimum. */
    public int shorterSide(double share) {
        return (int) quantile(Extent::pixels, share);
    }

    /** The median side of a pixel of the volumes, in mm. */
    public double pixelSpacing() {
        return median(Extent::pixelSpacing);
    }

    /** The side of the square that most volumes fit into, in mm. */
    public double fieldOfView() {
        return quantile(Extent::longer, FITTING_VOLUMES);
    }

    private double median(ToDoubleFunction<Extent> millimetres) {
        return Math.max(1, Math.round(quantile(millimetres, 0.5) * 1e4)) / 1e4;
    }

    private double quantile(ToDoubleFunction<Extent> measure, double share) {
        double[] sorted = extents.stream().mapToDouble(measure).sorted().toArray();
        return sorted[(int) Math.ceil(share * (sorted.length - 1))];
    }

    /** The settings that depend on the size of the training images, by their path in the run file. */
    public Map<String, Object> scale(int size) {
        if (plane() != Plane.NONE) {
            return Map.of(
                    "image.spacing",
                    Math.ceil(fieldOfView() / size * 1e4 - 0.01) / 1e4,
                    "image.sliceSpacing",
                    median(Extent::sliceSpacing));
        }
        // A square crop shows only part of an oblong picture; several crops cover it.
        double aspect = quantile(extent -> extent.longer() / extent.shorter(), 0.5);
        int views = aspect < ALIKE ? 1 : (int) Math.min(MAX_VIEWS, Math.ceil(2 * aspect - 1));
        return Map.of("image.sourceSize", shorterSide(0.5), "image.views", views);
    }

    /** Warnings about resampling that the defaults apply. */
    List<Warning> warnings() {
        List<Warning> warnings = new ArrayList<>();
        Plane plane = plane();
        long others = extents.stream().filter(extent -> extent.plane() != plane).count();
        if (others > 0) {
            warnings.add(new Warning(
                    WarningCode.MIXED_PLANES,
                    plane == Plane.NONE
                            ? others + " cases are volumes and the others pictures, so pixel spacing is ignored."
                            : others + " volumes are not " + plane + ". Thick or oblique stacks are cut as acquired,"
                                    + " so the synthetic images mix planes. Use one run per plane to avoid that."));
        }
        List<String> names = Modality.names(channels());
        if (names.size() > 1 && numbers.containsKey("channel0") && !names.contains("channel0")) {
            warnings.add(new Warning(
                    WarningCode.UNNAMED_CHANNELS,
                    "Some cases have no channel names and are read in the order " + names
                            + ". If that is wrong, name their channels in a dataset.json."));
        }
        if (plane == Plane.NONE && shorterSide(1) > ALIKE * shorterSide(0)) {
            warnings.add(new Warning(
                    WarningCode.MIXED_SIZES,
                    "The shorter sides of the pictures range from " + shorterSide(0) + " to "
                            + shorterSide(1)
                            + " pixels, and by default all are resized to one size. If they have the same"
                            + " magnification, keep it with --image-spacing, such as 2 to halve every picture."));
        }
        return warnings;
    }
}
