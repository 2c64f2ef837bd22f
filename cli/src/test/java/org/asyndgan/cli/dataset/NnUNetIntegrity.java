package org.asyndgan.cli.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.Raster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import javax.imageio.ImageIO;
import org.asyndgan.base.format.Json;
import tools.jackson.databind.JsonNode;

/**
 * The rules of nnU-Net v2's {@code verify_dataset_integrity} for PNG files, which its {@code NaturalImage2DIO} reads: a grey file is
 * one channel, an RGB file three.
 */
public final class NnUNetIntegrity {

    private static final String ENDING = ".png";

    private NnUNetIntegrity() {}

    /** Fails where nnU-Net would refuse the data set. @return names of the cases */
    public static List<String> verify(Path folder) throws IOException {
        JsonNode dataset = Json.MAPPER.readTree(folder.resolve("dataset.json").toFile());
        assertThat(dataset.propertyNames()).contains("labels", "channel_names", "numTraining", "file_ending");
        assertThat(dataset.get("file_ending").asString()).isEqualTo(ENDING);
        List<String> cases = names(folder.resolve("imagesTr"), "_0000" + ENDING);
        assertThat(cases).hasSize(dataset.get("numTraining").asInt());
        assertThat(names(folder.resolve("labelsTr"), ENDING)).containsExactlyElementsOf(cases);

        assertThat(dataset.at("/labels/background").isInt()).isTrue();
        List<Integer> labels = StreamSupport.stream(dataset.get("labels").spliterator(), false)
                .map(JsonNode::intValue)
                .sorted()
                .toList();
        assertThat(labels)
                .containsExactlyElementsOf(
                        IntStream.range(0, labels.size()).boxed().toList());
        assertThat(dataset.at("/labels/background").asInt()).isZero();

        for (String name : cases) {
            Raster image = read(folder.resolve("imagesTr").resolve(name + "_0000" + ENDING));
            Raster label = read(folder.resolve("labelsTr").resolve(name + ENDING));
            assertThat(image.getNumBands())
                    .isEqualTo(dataset.get("channel_names").size());
            assertThat(label.getNumBands()).isEqualTo(1);
            assertThat(List.of(label.getWidth(), label.getHeight()))
                    .isEqualTo(List.of(image.getWidth(), image.getHeight()));
            assertThat(labels)
                    .containsAll(
                            new TreeSet<>(Arrays.stream(samples(label)).boxed().toList()));
        }
        return cases;
    }

    static Raster read(Path file) throws IOException {
        return ImageIO.read(file.toFile()).getRaster();
    }

    static int[] samples(Raster raster) {
        return raster.getPixels(0, 0, raster.getWidth(), raster.getHeight(), (int[]) null);
    }

    private static List<String> names(Path folder, String ending) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .peek(file -> assertThat(file).endsWith(ending))
                    .map(file -> file.substring(0, file.length() - ending.length()))
                    .sorted()
                    .toList();
        }
    }
}
