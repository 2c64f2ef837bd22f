package org.asyndgan.lab.experiment;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import org.asyndgan.imaging.inspect.CaseFacts;
import org.asyndgan.imaging.inspect.ClassSums;

/** An error of convention, applied to the measurements of a case exactly as a faulty file would change them. */
record PlantedError(String kind, UnaryOperator<CaseFacts> change) {

    /**
     * No error, every exchange of two label values, each class alone under each value, two wrong orientations and, for
     * volumes, two wrong spacings.
     */
    static List<PlantedError> all(List<Integer> labels, boolean hasVolumes) {
        List<PlantedError> errors = new ArrayList<>(List.of(new PlantedError("none (false alarms)", facts -> facts)));
        for (int a = 1; a < labels.size(); a++) {
            for (int b = 1; b < a; b++) {
                errors.add(exchanged(Map.of(labels.get(a), labels.get(b), labels.get(b), labels.get(a))));
            }
        }
        for (int value : labels.subList(1, labels.size())) {
            labels.subList(1, labels.size()).forEach(written -> errors.add(alone(value, written)));
        }
        errors.add(moved("flipped left to right", ClassSums::y));
        errors.add(moved("rotated by 180 degrees", sums -> sums.pixels() - sums.y()));
        if (hasVolumes) {
            errors.addAll(List.of(scaled(0.5), scaled(2)));
        }
        return errors;
    }

    private static PlantedError exchanged(Map<Integer, Integer> moves) {
        return new PlantedError("two label values exchanged", facts -> {
            Map<Integer, ClassSums> classes = new TreeMap<>();
            facts.classes().forEach((value, sums) -> classes.put(moves.getOrDefault(value, value), sums));
            return with(facts, facts.grid(), classes);
        });
    }

    private static PlantedError alone(int value, int written) {
        String kind = value == written ? "only one class (false alarms)" : "only one class, with another's value";
        return new PlantedError(kind, facts -> {
            ClassSums sums = facts.classes().get(value);
            return with(facts, facts.grid(), sums == null ? Map.of() : Map.of(written, sums));
        });
    }

    private static PlantedError moved(String kind, ToDoubleFunction<ClassSums> y) {
        return new PlantedError(kind, facts -> {
            Map<Integer, ClassSums> classes = new TreeMap<>(facts.classes());
            classes.replaceAll((value, one) -> new ClassSums(
                    one.pixels(),
                    one.slices(),
                    one.area(),
                    one.outline(),
                    one.pixels() - one.x(),
                    y.applyAsDouble(one),
                    one.intensities()));
            return with(facts, facts.grid(), classes);
        });
    }

    private static PlantedError scaled(double factor) {
        return new PlantedError("pixel spacing halved or doubled", facts -> {
            Map<Integer, ClassSums> classes = new TreeMap<>(facts.classes());
            classes.replaceAll((value, one) -> new ClassSums(
                    one.pixels(),
                    one.slices(),
                    factor * factor * one.area(),
                    factor * one.outline(),
                    one.x(),
                    one.y(),
                    one.intensities()));
            CaseFacts.Grid grid = facts.grid();
            return with(
                    facts,
                    new CaseFacts.Grid(
                            grid.plane(),
                            grid.slices(),
                            grid.height(),
                            grid.width(),
                            grid.sliceSpacing(),
                            factor * grid.rowSpacing(),
                            factor * grid.columnSpacing()),
                    classes);
        });
    }

    private static CaseFacts with(CaseFacts facts, CaseFacts.Grid grid, Map<Integer, ClassSums> classes) {
        return new CaseFacts(grid, facts.channels(), facts.image(), facts.label(), classes, facts.remarks());
    }
}
