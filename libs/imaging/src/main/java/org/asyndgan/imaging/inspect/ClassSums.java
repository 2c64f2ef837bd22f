package org.asyndgan.imaging.inspect;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.asyndgan.imaging.image.Box;
import org.asyndgan.imaging.profile.ClassProfile;
import org.asyndgan.imaging.profile.Measure;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.imaging.scan.Scan;

/**
 * Sums over the pixels of one class in a slice, a case or a patient.
 *
 * @param slices the number of slices that have the class
 * @param outline the length of its pixels' edges that face another class
 * @param x the sum of the columns, as fractions of the image's width; {@code y} likewise
 * @param intensities by channel name
 */
public record ClassSums(
        double pixels, int slices, double area, double outline, double x, double y, Map<String, Double> intensities) {

    /** Returns the profile of each class, given each patient's sums by label value. */
    static Map<Integer, ClassProfile> profiles(Collection<Map<Integer, ClassSums>> patients) {
        Map<Integer, List<ClassSums>> byClass = new TreeMap<>();
        for (Map<Integer, ClassSums> patient : patients) {
            patient.forEach((value, sums) ->
                    byClass.computeIfAbsent(value, first -> new ArrayList<>()).add(sums));
        }
        Map<Integer, ClassProfile> classes = new TreeMap<>();
        byClass.forEach((value, sums) -> classes.put(value, profile(sums)));
        return classes;
    }

    private static ClassProfile profile(List<ClassSums> patients) {
        Map<String, Measure> intensities = new TreeMap<>();
        for (String channel : patients.get(0).intensities().keySet()) {
            if (patients.stream().allMatch(sums -> sums.intensities().containsKey(channel))) {
                intensities.put(
                        channel, Measure.of(patients, sums -> sums.intensities().get(channel) / sums.pixels()));
            }
        }
        return new ClassProfile(
                patients.size(),
                Measure.of(patients, sums -> Math.sqrt(sums.area() / sums.slices())),
                Measure.of(patients, sums -> 4 * sums.area() / sums.outline()),
                Measure.of(patients, ClassSums::meanX),
                Measure.of(patients, ClassSums::meanY),
                intensities);
    }

    /** Adds sums to a total, both by label value. */
    static void addAll(Map<Integer, ClassSums> total, Map<Integer, ClassSums> more) {
        more.forEach((value, sums) -> total.merge(value, sums, ClassSums::plus));
    }

    private ClassSums plus(ClassSums other) {
        Map<String, Double> both = new TreeMap<>(intensities);
        both.keySet().retainAll(other.intensities.keySet());
        both.replaceAll((channel, sum) -> sum + other.intensities.get(channel));
        return new ClassSums(
                pixels + other.pixels,
                slices + other.slices,
                area + other.area,
                outline + other.outline,
                x + other.x,
                y + other.y,
                both);
    }

    /** Takes the positions as fractions of a part of the slices, which have so many rows and columns. */
    ClassSums within(Box part, int rows, int columns) {
        return new ClassSums(
                pixels,
                slices,
                area,
                outline,
                Math.clamp((x * columns - part.left() * pixels) / part.width(), 0, pixels),
                Math.clamp((y * rows - part.top() * pixels) / part.height(), 0, pixels),
                intensities);
    }

    double meanX() {
        return x / pixels;
    }

    double meanY() {
        return y / pixels;
    }

    /** Measures a case, given the label value at each position of its stacked slices, and its suggested channels. */
    static Map<Integer, ClassSums> of(Scan scan, IntUnaryOperator label, List<Modality> channels) {
        Map<Integer, ClassSums> classes = new TreeMap<>();
        CaseFacts.Grid grid = CaseFacts.Grid.of(scan);
        for (int z = 0; z < grid.slices(); z++) {
            int first = z * grid.height() * grid.width();
            addAll(classes, ofSlice(grid, p -> label.applyAsInt(first + p), scan.normalizedSlice(z, channels)));
        }
        return classes;
    }

    /**
     * Measures one slice.
     *
     * @param label the value at each row-major position; 0 is skipped
     * @param channels the normalised intensity at each position, by channel name
     */
    static Map<Integer, ClassSums> ofSlice(
            CaseFacts.Grid grid, IntUnaryOperator label, Map<String, IntToDoubleFunction> channels) {
        Map<Integer, IntStream.Builder> positions = new TreeMap<>();
        for (int p = 0; p < grid.height() * grid.width(); p++) {
            int value = label.applyAsInt(p);
            if (value > 0) {
                positions.computeIfAbsent(value, first -> IntStream.builder()).add(p);
            }
        }
        Map<Integer, ClassSums> sums = new TreeMap<>();
        positions.forEach((value, found) -> sums.put(value, of(found.build().toArray(), grid, label, channels)));
        return sums;
    }

    private static ClassSums of(
            int[] positions, CaseFacts.Grid grid, IntUnaryOperator label, Map<String, IntToDoubleFunction> channels) {
        int value = label.applyAsInt(positions[0]);
        int width = grid.width();
        double outline = 0;
        double x = 0;
        double y = 0;
        for (int p : positions) {
            int row = p / width;
            int column = p % width;
            // Each left or upper edge has a right or lower counterpart.
            outline += column == 0 || label.applyAsInt(p - 1) != value ? 2 * grid.rowSpacing() : 0;
            outline += row == 0 || label.applyAsInt(p - width) != value ? 2 * grid.columnSpacing() : 0;
            x += (column + 0.5) / width;
            y += (row + 0.5) / grid.height();
        }
        Map<String, Double> intensities = new TreeMap<>();
        channels.forEach((name, channel) -> intensities.put(
                name, Arrays.stream(positions).mapToDouble(channel).sum()));
        intensities.values().removeIf(sum -> !Double.isFinite(sum));
        double area = positions.length * grid.rowSpacing() * grid.columnSpacing();
        return new ClassSums(positions.length, 1, area, outline, x, y, intensities);
    }
}
