package org.asyndgan.imaging.layout;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.TextFile;
import org.asyndgan.base.format.Json;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.names.Names;
import org.asyndgan.imaging.problem.DatasetException;
import org.asyndgan.imaging.volume.LabelRounding;
import org.asyndgan.imaging.volume.Slices;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationFeature;

/**
 * The {@code dataset.json} of an nnU-Net v2 data set or of a Medical Segmentation Decathlon task.
 *
 * @param channelNames channel names by index, from 0
 * @param labels label values by name; an entry with several values is a region, such as the whole tumour
 * @param isInferred whether the labels are not declared but taken from the {@link Structures}, so that any values will do
 * @param matchesLabelsByIndex whether the headers of label volumes are ignored
 * @param overlapOrder names of classes; where two structures overlap, the earlier one wins. It is stored only if there is one,
 *     because the text of a {@link FileList} must not change
 */
public record DatasetJson(
        Map<Integer, String> channelNames,
        Map<String, List<Integer>> labels,
        boolean isInferred,
        boolean matchesLabelsByIndex,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> overlapOrder) {

    public static final String FILE_NAME = "dataset.json";
    public static final DatasetJson NONE = new DatasetJson(Map.of(), Map.of());

    private static final String OVERLAP_ORDER = "overlap_order";

    public DatasetJson {
        overlapOrder = overlapOrder == null ? List.of() : List.copyOf(overlapOrder);
        channelNames = Collections.unmodifiableMap(new TreeMap<>(channelNames));
        labels = Collections.unmodifiableMap(new LinkedHashMap<>(labels));
    }

    public DatasetJson(Map<Integer, String> channelNames, Map<String, List<Integer>> labels) {
        this(channelNames, labels, false, false, List.of());
    }

    /**
     * Reads a folder's {@code dataset.json}; {@link #NONE} if it is missing or belongs to another tool.
     *
     * @throws DatasetException ADG-221 if it is unreadable or invalid
     */
    public static DatasetJson in(Path folder) {
        DatasetJson read = asWritten(folder);
        read.channelNames.forEach((number, name) -> {
            if (name.isBlank()) {
                throw new DatasetException(
                        ErrorCode.DATASET_JSON_INVALID,
                        "Channel " + number + " has an empty name in the dataset.json of " + folder
                                + ". The name decides how its intensities are mapped, so enter one, such as CT or T1.");
            }
        });
        return read;
    }

    /** Like {@link #in}, for data that a run already uses, whose channels keep the names that they had. */
    static DatasetJson asWritten(Path folder) {
        return Listing.named(folder, FILE_NAME, ErrorCode.DATASET_JSON_INVALID)
                .map(DatasetJson::read)
                .orElse(NONE);
    }

    private static DatasetJson read(Path file) {
        try {
            JsonNode root = Json.MAPPER.readTree(TextFile.read(file));
            if (!root.isObject() || root.isEmpty()) {
                throw new IllegalArgumentException(root.isEmpty() ? "it is empty" : "it is a list");
            }
            requireExactKeys(root);
            if (!isOfNnUnet(root)) {
                return NONE;
            }
            JsonNode byIndex = root.path(Slices.BY_INDEX);
            if (!byIndex.isMissingNode() && !byIndex.asString("").matches("true|false")) {
                throw new IllegalArgumentException(Slices.BY_INDEX + " must be true or false");
            }
            boolean isDecathlon = !root.has("channel_names") && root.has("modality");
            return new DatasetJson(
                    channels(root.path(isDecathlon ? "modality" : "channel_names")),
                    labels(root.path("labels")),
                    false,
                    byIndex.asString("").equals("true"),
                    overlapOrder(root.path(OVERLAP_ORDER)));
        } catch (RuntimeException e) {
            throw new DatasetException(
                    ErrorCode.DATASET_JSON_INVALID,
                    file + " is not a valid dataset.json: "
                            + reason(e)
                            + ". Its channel_names need a name per number, and its labels a value or a list of values per name.",
                    e);
        } catch (IOException e) {
            throw new DatasetException(
                    ErrorCode.DATASET_JSON_INVALID, file + " cannot be read: " + FileErrors.reason(e) + ".", e);
        }
    }

    private static List<String> overlapOrder(JsonNode node) {
        if (!node.isMissingNode() && !(node.isArray() && node.valueStream().allMatch(JsonNode::isString))) {
            throw new IllegalArgumentException(OVERLAP_ORDER + " must be a list of the names of classes");
        }
        return node.valueStream().map(JsonNode::asString).toList();
    }

    private static String reason(Exception e) {
        return e instanceof JacksonException syntax && syntax.getLocation() != null
                ? "line " + syntax.getLocation().getLineNr() + ", column "
                        + syntax.getLocation().getColumnNr() + ": " + syntax.getOriginalMessage()
                : String.valueOf(e.getMessage()).lines().findFirst().orElse("");
    }

    /** Other keys are ignored, so a misspelt one would be too. */
    private static void requireExactKeys(JsonNode root) {
        for (Map.Entry<String, JsonNode> entry : root.properties()) {
            for (String key : List.of("channel_names", "modality", "labels", Slices.BY_INDEX, OVERLAP_ORDER)) {
                String written = Names.columnKey(entry.getKey());
                if (!root.has(key) && written.equalsIgnoreCase(Names.columnKey(key)) && !isUnread(key, root)) {
                    throw new IllegalArgumentException("its key \"" + entry.getKey() + "\" must be spelled " + key);
                }
            }
        }
    }

    private static boolean isUnread(String key, JsonNode root) {
        return key.equals("modality") && root.has("channel_names");
    }

    /** StyleGAN has a file of the same name, whose labels are pairs of a file and a class. */
    private static boolean isOfNnUnet(JsonNode root) {
        return root.path("labels").isObject()
                || root.path("labels").path(0).isString()
                || Stream.of("channel_names", "modality", Slices.BY_INDEX, OVERLAP_ORDER)
                        .anyMatch(root::has);
    }

    /** Reads values by name, or the Decathlon's names by value. */
    private static Map<String, List<Integer>> labels(JsonNode node) {
        if (node.isString() || (node.isArray() && !node.isEmpty())) {
            throw new IllegalArgumentException("its labels have no values");
        }
        Map<String, List<Integer>> labels = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> label : node.properties()) {
            boolean isByValue =
                    label.getKey().matches("\\d+") && label.getValue().isString();
            String name = isByValue ? label.getValue().asString("") : label.getKey();
            List<Integer> values =
                    isByValue ? List.of(Integer.valueOf(label.getKey())) : values(name, label.getValue());
            if (labels.put(name, values) != null) {
                throw new IllegalArgumentException("two labels have the name " + name);
            }
        }
        return labels;
    }

    private static List<Integer> values(String name, JsonNode node) {
        List<Integer> values = new ArrayList<>();
        for (JsonNode value : node.isArray() ? node : List.of(node)) {
            if (!value.asString("").matches("(-1|\\d{1,5})(\\.0)?")) {
                throw new IllegalArgumentException("the label " + name + " has the value " + value);
            }
            int number = (int) Double.parseDouble(value.asString(""));
            values.add(number == -1 ? LabelRounding.MINUS_ONE : number);
        }
        return values;
    }

    /** Reads names by number or numbers by name. Names in a list or under other keys are numbered in order. */
    private static Map<Integer, String> channels(JsonNode node) {
        List<String> keys = node.properties().stream().map(Map.Entry::getKey).toList();
        boolean isNumbered = node.isObject() && keys.stream().allMatch(key -> key.matches("\\d{1,4}"));
        Map<Integer, String> names = new TreeMap<>();
        for (JsonNode value : node.isValueNode() ? List.of(node) : node) {
            int index = names.size();
            if (isNumbered && value.isValueNode()) {
                names.put(Integer.valueOf(keys.get(index)), value.asString(""));
            } else if (node.isObject() && value.isInt()) {
                names.put(value.asInt(), keys.get(index));
            } else if (value.isString()) {
                names.put(index, value.asString(""));
            }
            if (names.size() == index) {
                throw new IllegalArgumentException("the channel " + value + " lacks a name or a number of its own");
            }
        }
        return names;
    }

    /** The entries with one label value. */
    public Map<String, Integer> classes() {
        Map<String, Integer> classes = new LinkedHashMap<>();
        labels.forEach((name, values) -> {
            if (values.size() == 1) {
                classes.put(name, values.get(0));
            }
        });
        return classes;
    }

    /** The entries with several label values. */
    public Map<String, List<Integer>> regions() {
        Map<String, List<Integer>> regions = new LinkedHashMap<>(labels);
        regions.values().removeIf(values -> values.size() < 2);
        return regions;
    }

    /** Returns a copy with these classes added, where their names are new. */
    DatasetJson withClasses(Map<String, Integer> more) {
        Map<String, List<Integer>> all = new LinkedHashMap<>(labels);
        more.forEach((name, value) -> all.putIfAbsent(name, List.of(value)));
        return withLabels(all, /* isInferred= */ false);
    }

    DatasetJson withLabels(Map<String, List<Integer>> others, boolean isInferred) {
        return new DatasetJson(channelNames, others, isInferred, matchesLabelsByIndex, overlapOrder);
    }

    DatasetJson withOverlapOrder(List<String> order) {
        return new DatasetJson(channelNames, labels, isInferred, matchesLabelsByIndex, order);
    }

    /** The label values in the {@link #overlapOrder}. */
    public List<Integer> overlapValues() {
        Map<String, Integer> classes = classes();
        return overlapOrder.stream()
                .flatMap(name -> Structures.classOf(name, classes).stream())
                .map(classes::get)
                .distinct()
                .toList();
    }

    /**
     * Writes the file for nnU-Net v2.
     *
     * @param ending the extension of image and label files, such as {@code .png}
     * @param regionOrder the class that nnU-Net assigns to each label after the background; empty without regions
     */
    public void writeTo(Path folder, int trainingCases, String ending, List<Integer> regionOrder) throws IOException {
        Map<String, Object> root = new LinkedHashMap<>();
        root.put("channel_names", channelNames);
        root.put("labels", labels);
        if (!regionOrder.isEmpty()) {
            root.put("regions_class_order", regionOrder);
        }
        if (matchesLabelsByIndex) {
            root.put(Slices.BY_INDEX, true);
        }
        root.put("numTraining", trainingCases);
        root.put("file_ending", ending);
        if (ending.equals(".nii.gz")) {
            // The default reader ignores orientation, so files stored in another axis order would not match.
            root.put("overwrite_image_reader_writer", "NibabelIOWithReorient");
        }
        Files.write(
                folder.resolve(FILE_NAME),
                Json.MAPPER
                        .writerWithDefaultPrettyPrinter()
                        .with(SerializationFeature.WRITE_SINGLE_ELEM_ARRAYS_UNWRAPPED)
                        .writeValueAsBytes(root));
    }
}
