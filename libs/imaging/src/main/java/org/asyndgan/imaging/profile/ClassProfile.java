package org.asyndgan.imaging.profile;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.asyndgan.base.PatientMinimum;

/**
 * The typical appearance of one class at one site. Lengths are in the unit of the site's grid.
 *
 * @param size the square root of its area in a slice that has it
 * @param width 4 · area / outline: the side of a square object, or twice the thickness of a line
 * @param x its centroid from the left, as a fraction of the image
 * @param y its centroid from the top
 * @param intensities in [-1, 1] after normalisation, by channel name; empty if they are withheld
 */
public record ClassProfile(
        int patients, Measure size, Measure width, Measure x, Measure y, Map<String, Measure> intensities) {

    // Differences between sites that scanners and populations explain. That of lengths is of their logarithms.
    private static final double LENGTH_TOLERANCE = 0.15;
    private static final double POSITION_TOLERANCE = 0.05;
    private static final double INTENSITY_TOLERANCE = 0.15;

    private static final double MAX_REGULAR_VARIATION = 0.2;

    public ClassProfile {
        ProfileLimits.requireRange("the patients of a class", patients, 1, ProfileLimits.MAX_COUNT);
        ProfileLimits.requireLength("size", size.mean());
        ProfileLimits.requireLength("width", width.mean());
        ProfileLimits.requireRange("x", x.mean(), 0, 1);
        ProfileLimits.requireRange("y", y.mean(), 0, 1);
        intensities.values().forEach(one -> ProfileLimits.requireRange("an intensity", one.mean(), -1, 1));
        intensities = Collections.unmodifiableMap(new TreeMap<>(intensities));
    }

    /** Combines the profiles of one or more sites. */
    public static ClassProfile pooled(List<ClassProfile> sites) {
        Map<String, List<Measure>> byChannel = new TreeMap<>();
        sites.forEach(site -> site.intensities.forEach((channel, intensity) ->
                byChannel.computeIfAbsent(channel, first -> new ArrayList<>()).add(intensity)));
        Map<String, Measure> intensities = new TreeMap<>();
        byChannel.forEach((channel, all) -> intensities.put(channel, Measure.pooled(all, one -> one)));
        return new ClassProfile(
                PatientMinimum.COUNT,
                Measure.pooled(sites, ClassProfile::size),
                Measure.pooled(sites, ClassProfile::width),
                Measure.pooled(sites, ClassProfile::x),
                Measure.pooled(sites, ClassProfile::y),
                intensities);
    }

    /** Takes the deviations of another profile, because one or two patients have no telling ones of their own. */
    public ClassProfile varyingLike(ClassProfile other) {
        Map<String, Measure> varied = new TreeMap<>(intensities);
        varied.replaceAll((channel, one) -> one.varyingLike(other.intensities.getOrDefault(channel, one)));
        return new ClassProfile(
                patients,
                other.size.times(size.mean() / other.size.mean()),
                other.width.times(width.mean() / other.width.mean()),
                x.varyingLike(other.x),
                y.varyingLike(other.y),
                varied);
    }

    /** Whether the class has much the same size in all patients, as an organ has and a lesion has not. */
    public boolean variesLittle() {
        return size.deviation() <= MAX_REGULAR_VARIATION * size.mean();
    }

    public ClassProfile withIntensities(Map<String, Measure> others) {
        return new ClassProfile(patients, size, width, x, y, others);
    }

    public ClassProfile at(Measure newX, Measure newY) {
        return new ClassProfile(patients, size, width, newX, newY, intensities);
    }

    public ClassProfile scaled(double factor) {
        return new ClassProfile(patients, size.times(factor), width.times(factor), x, y, intensities);
    }

    /** The sum of the {@linkplain Measure#distance distances} of all measures. */
    public double distance(ClassProfile other) {
        return sizeDistance(other) + positionDistance(other) + intensityDistance(other);
    }

    public double sizeDistance(ClassProfile other) {
        return size.relativeDistance(other.size, LENGTH_TOLERANCE)
                + width.relativeDistance(other.width, LENGTH_TOLERANCE);
    }

    public double positionDistance(ClassProfile other) {
        return x.distance(other.x, POSITION_TOLERANCE) + y.distance(other.y, POSITION_TOLERANCE);
    }

    public double intensityDistance(ClassProfile other) {
        double sum = 0;
        for (String channel : intensities.keySet()) {
            sum += channelDistance(channel, other, channel);
        }
        return sum;
    }

    /** The distance between two channels; 0 if one is not measured. */
    public double channelDistance(String channel, ClassProfile other, String otherChannel) {
        Measure own = intensities.get(channel);
        Measure theirs = other.intensities.get(otherChannel);
        return own == null || theirs == null ? 0 : own.distance(theirs, INTENSITY_TOLERANCE);
    }
}
