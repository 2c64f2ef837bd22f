package org.asyndgan.segmentation.prediction;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.format.Json;
import org.asyndgan.imaging.inspect.LabelLegend;
import org.asyndgan.imaging.labels.ClassTable;

/** Says which class each value of the predicted masks stands for, on the console and in a file beside them. */
public record MaskLegend(ClassTable classes, LabelLegend legend) {

    public static final String FILE_NAME = "legend.json";

    /** Such as {@code 0 background, 1 spleen, 2 liver}. */
    public String text() {
        return names().entrySet().stream()
                .map(name -> name.getKey() + " " + name.getValue())
                .collect(Collectors.joining(", "));
    }

    private Map<Integer, String> names() {
        Map<Integer, String> names = new TreeMap<>();
        for (int k = 0; k < classes.classes(); k++) {
            boolean isNamed = !classes.name(k).equals(classes.values().get(k).toString());
            names.put(
                    legend.values().get(k),
                    k == 0 ? "background" : isNamed ? classes.name(k) : "(the run's label " + classes.name(k) + ")");
        }
        return names;
    }

    /** Fails with ADG-627 if the folder's earlier masks have other values, because one file could not describe both. */
    void requireSameIn(Path folder) throws IOException {
        Path file = folder.resolve(FILE_NAME);
        if (Files.exists(file) && !Arrays.equals(Files.readAllBytes(file), json())) {
            throw new CodedException(
                    ErrorCode.PREDICTION_INPUT_INVALID,
                    "According to " + file
                            + ", the masks in that folder have other label values than this network writes (" + text()
                            + "). Pass a different folder to --out.");
        }
    }

    byte[] json() {
        return Json.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsBytes(Map.of("labels", names()));
    }
}
