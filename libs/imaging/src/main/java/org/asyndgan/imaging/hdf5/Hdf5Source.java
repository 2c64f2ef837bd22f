package org.asyndgan.imaging.hdf5;

import io.jhdf.HdfFile;
import io.jhdf.api.Attribute;
import io.jhdf.api.Dataset;
import io.jhdf.api.Group;
import io.jhdf.api.Node;
import io.jhdf.exceptions.HdfException;
import java.lang.reflect.Array;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.volume.LabelRounding;

/**
 * Reads HDF5 files in the layouts of the AsynDGAN reference code.
 *
 * <p>Brain layout: the groups {@code train} and optionally {@code test} hold one group per slice. Each has one [H, W]
 * data set per modality, and {@code seg}, whose attribute {@code id} names the patient. Nuclei layout: the groups
 * {@code images} [H, W, 3] and {@code labels} [H, W] use matching names. Other groups are skipped.
 */
final class Hdf5Source {

    private final Path file;
    private final String modality;
    private final List<String> unused = new ArrayList<>();

    Hdf5Source(Path file, String modality) {
        this.file = file;
        this.modality = modality;
    }

    /** Reads all scans; fails with ADG-632 if the file has neither layout. */
    void read(Consumer<Hdf5Case> consumer) {
        try (HdfFile hdf = new HdfFile(file)) {
            Map<String, Node> root = hdf.getChildren();
            if (root.containsKey("train")) {
                for (String split : new String[] {"train", "test"}) {
                    if (root.get(split) instanceof Group slices) {
                        brain(slices, split, consumer);
                    }
                }
            } else if (root.get("images") instanceof Group images && root.get("labels") instanceof Group labels) {
                nuclei(images, labels, consumer);
            } else {
                throw wrong("it has the groups " + root.keySet() + ", but neither train nor images and labels");
            }
            Set<String> read = root.containsKey("train") ? Set.of("train", "test") : Set.of("images", "labels");
            root.keySet().stream().filter(name -> !read.contains(name)).sorted().forEach(unused::add);
        } catch (HdfException | ArithmeticException | IllegalArgumentException e) {
            // jHDF throws the last two exception types if a numeric field is damaged.
            throw new CodedException(
                    ErrorCode.HDF5_INVALID, "File " + file + " cannot be read as HDF5: " + e.getMessage() + ".", e);
        }
    }

    /** The groups that {@link #read} did not use, and the labels without an image. */
    List<String> unused() {
        return unused;
    }

    private void brain(Group slices, String split, Consumer<Hdf5Case> consumer) {
        // Slice names are usually numbers. Only slices of equal size can share a scan.
        Map<String, Node> sorted =
                new TreeMap<>(Comparator.comparingInt(String::length).thenComparing(name -> name));
        sorted.putAll(slices.getChildren());
        Map<List<String>, List<Pair>> patients = new LinkedHashMap<>();
        sorted.forEach((name, node) -> {
            if (!(node instanceof Group slice)
                    || !(slice.getChild(modality) instanceof Dataset image)
                    || !(slice.getChild("seg") instanceof Dataset seg)) {
                throw wrong("group " + split + "/" + name + " has no data sets " + modality + " and seg"
                        + (node instanceof Group group
                                ? ", but " + group.getChildren().keySet()
                                : ""));
            }
            List<String> key = List.of(patient(seg).orElse(name), Arrays.toString(seg.getDimensions()));
            patients.computeIfAbsent(key, none -> new ArrayList<>()).add(new Pair(image, seg));
        });
        patients.forEach((key, pairs) -> consumer.accept(scan(key.get(0), split, 1, pairs)));
    }

    private static Optional<String> patient(Dataset seg) {
        Attribute id = seg.getAttribute("id");
        return Optional.ofNullable(id).map(Attribute::getData).map(data -> {
            Object first = data.getClass().isArray() ? Array.get(data, 0) : data;
            return String.valueOf(first);
        });
    }

    private void nuclei(Group images, Group labels, Consumer<Hdf5Case> consumer) {
        new TreeMap<>(labels.getChildren())
                .keySet().stream()
                        .filter(name -> images.getChild(name) == null)
                        .forEach(name -> unused.add("labels/" + name));
        new TreeMap<>(images.getChildren()).forEach((name, node) -> {
            if (!(node instanceof Dataset image) || !(labels.getChild(name) instanceof Dataset label)) {
                throw wrong("image " + name + " has no label of that name");
            }
            consumer.accept(scan(name, "", image.getDimensions().length == 3 ? 3 : 1, List.of(new Pair(image, label))));
        });
    }

    private Hdf5Case scan(String patient, String split, int channels, List<Pair> pairs) {
        float[][] images = pairs.stream()
                .map(pair -> planes(channels, pair.image, pair.label))
                .toArray(float[][]::new);
        float[][] labels = pairs.stream()
                .map(pair -> LabelRounding.round(numbers(pair.label), 0, file + pair.label.getPath()))
                .toArray(float[][]::new);
        int[] size = pairs.get(0).label.getDimensions();
        return new Hdf5Case(patient, split, channels, size[0], size[1], images, labels);
    }

    private float[] planes(int channels, Dataset image, Dataset label) {
        int[] size = label.getDimensions();
        int[] imageSize = image.getDimensions();
        boolean fits = size.length == 2
                && imageSize.length == (channels == 1 ? 2 : 3)
                && imageSize[0] == size[0]
                && imageSize[1] == size[1]
                && (channels == 1 || imageSize[2] == channels);
        if (!fits) {
            throw wrong("data sets " + image.getPath() + " " + Arrays.toString(imageSize) + " and "
                    + label.getPath() + " " + Arrays.toString(size) + " are not [H, W] or [H, W, 3] and [H,"
                    + " W]");
        }
        float[] interleaved = numbers(image);
        float[] planes = new float[interleaved.length];
        int plane = size[0] * size[1];
        for (int i = 0; i < planes.length; i++) {
            planes[i % channels * plane + i / channels] = interleaved[i];
        }
        return planes;
    }

    private float[] numbers(Dataset dataset) {
        Object flat = dataset.getDataFlat();
        float[] numbers = new float[Array.getLength(flat)];
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = number(Array.get(flat, i), dataset);
        }
        return numbers;
    }

    /** Converts a value to a number. h5py stores booleans as an enumeration, which jHDF reads as names. */
    private float number(Object value, Dataset dataset) {
        if (value instanceof Number number) {
            return number.floatValue();
        } else if ("TRUE".equals(value) || Boolean.TRUE.equals(value)) {
            return 1;
        } else if ("FALSE".equals(value) || Boolean.FALSE.equals(value)) {
            return 0;
        }
        throw new CodedException(
                ErrorCode.HDF5_INVALID,
                "Data set " + dataset.getPath() + " of " + file + " holds "
                        + value.getClass().getSimpleName()
                        + " values, but only numbers and booleans are supported. Save it with a numeric type.");
    }

    private CodedException wrong(String why) {
        return new CodedException(
                ErrorCode.HDF5_INVALID,
                "File " + file + " does not have the expected layout: " + why + ". Brain: train/SLICE/{" + modality
                        + ", seg}; nuclei: images/NAME and labels/NAME.");
    }

    private record Pair(Dataset image, Dataset label) {}
}
