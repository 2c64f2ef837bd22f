package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.awt.image.Raster;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import javax.imageio.ImageIO;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.generator.algorithm.shape.OrganChoice;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.FieldOfView;
import org.asyndgan.imaging.image.Frame;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SyntheticSample;
import org.asyndgan.runs.dataset.SyntheticFolder;
import org.asyndgan.runs.dataset.TestSamples;
import org.asyndgan.segmentation.algorithm.SampleFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Exports 100 new masks of each of the {@link Phantoms} with blank images, and compares the label files with the real ones.
 *
 * <p>The masks come straight from the model, so none is drawn again. Reading and measuring use none of the product's code.
 */
@Tag("long")
@Tag("runs")
class NewMasksTest {

    private static final int NEW = 100;

    @TempDir
    Path folder;

    @Test
    void abdomensHaveEveryOrganWholeAndInItsPlace() {
        Exports exports = export(Phantoms::abdomen, 16);

        int[] organs = IntStream.rangeClosed(1, 8).toArray();
        List<double[]> usual = IntStream.of(organs)
                .mapToObj(k -> IntStream.range(0, 3)
                        .mapToDouble(axis -> median(exports.real, real -> real.offset(k)[axis]))
                        .toArray())
                .toList();
        for (int k : organs) {
            double volume = median(exports.real, real -> real.voxels(k).length);
            assertThat(exports.made).as("organ %d", k).allSatisfy(made -> {
                assertThat((double) made.voxels(k).length).isBetween(0.5 * volume, 1.7 * volume);
                assertThat(made.pieces(k)).hasSize(1);
                double[] offset = made.offset(k);
                assertThat(Collections.min(usual, Comparator.comparingDouble(place -> distance(place, offset))))
                        .isEqualTo(usual.get(k - 1));
            });
        }
    }

    @Test
    void liversHaveTumoursOfTheRealNumberAndSize() {
        Exports exports = export(Phantoms::liver, 25);

        List<Integer> real =
                exports.real.stream().flatMap(mask -> mask.pieces(2).stream()).toList();
        List<Integer> made =
                exports.made.stream().flatMap(mask -> mask.pieces(2).stream()).toList();
        assertThat((double) made.size() / NEW)
                .isCloseTo((double) real.size() / exports.real.size(), withinPercentage(20));
        assertThat(median(made, size -> size)).isCloseTo(median(real, size -> size), withinPercentage(20));
        assertThat(exports.made).allMatch(mask -> mask.edges(2, 1) > 4 * mask.edges(2, 0), "tumours lie in the liver");
    }

    @Test
    void lungsAreNeverFused() {
        Exports exports = export(Phantoms::lungs, 14);

        assertThat(exports.real).allMatch(mask -> mask.pieces(1).size() == 2);
        assertThat(exports.made)
                .allSatisfy(mask -> assertThat(mask.pieces(1)).hasSize(2).allMatch(area -> area > 1000));
    }

    @Test
    void teethAreCompleteAndInOrder() {
        Exports exports = export(Phantoms::teeth, 14);

        assertThat(exports.made).allSatisfy(mask -> {
            assertThat(mask.size).containsExactly(1, 64, 192);
            assertThat(IntStream.rangeClosed(1, Phantoms.TEETH))
                    .allMatch(k -> mask.pieces(k).size() == 1);
            assertThat(IntStream.rangeClosed(1, Phantoms.TEETH).mapToDouble(k -> mask.offset(k)[2]))
                    .isSorted();
        });
    }

    @Test
    void vesselsAreRefused() {
        SplittableRandom random = new SplittableRandom(1);
        List<CaseMask> real =
                Stream.generate(() -> Phantoms.vessels(random)).limit(10).toList();

        assertThat(OrganChoice.of(real, List.of(), RunSettings.DEFAULT, new Seed(1))
                        .faults())
                .isNotEmpty();
    }

    private Exports export(Function<SplittableRandom, CaseMask> phantom, int count) {
        SplittableRandom random = new SplittableRandom(1);
        List<CaseMask> real = Stream.generate(() -> padded(phantom.apply(random)))
                .limit(count)
                .toList();
        LabelMap first = real.get(0).slice(0);
        boolean isVolume = real.get(0).depth() > 1;
        List<Integer> labels =
                IntStream.range(0, first.classes() - (isVolume ? 1 : 0)).boxed().toList();
        RunSettings run = RunSettings.DEFAULT
                .with(Map.of("image.size", first.width(), "image.labels", labels))
                .with(
                        isVolume
                                ? Map.of(
                                        "image.plane",
                                        "AXIAL",
                                        "image.spacing",
                                        2.0,
                                        "image.sliceSpacing",
                                        3.0,
                                        "image.body",
                                        true)
                                : Map.of());
        OrganChoice choice =
                OrganChoice.of(real, real.stream().map(CaseMask::fieldOfView).toList(), run, new Seed(1));
        assertThat(choice.faults()).isEmpty();
        List<CaseMask> made = IntStream.range(0, NEW)
                .mapToObj(i -> choice.model().sample(i % count, i))
                .toList();
        Exports exports = new Exports(written(real, run, "real"), written(made, run, "new"));
        assertThat(exports.made).hasSize(NEW);
        return exports;
    }

    /** Pads a wide mask to a square, as a site does. */
    private static CaseMask padded(CaseMask mask) {
        LabelMap first = mask.slice(0);
        Frame frame = new Frame(first.height(), first.width(), first.width(), first.width());
        return new CaseMask(mask.map(frame::around).packed(), FieldOfView.whole(first.height(), first.width()));
    }

    private List<Labels> written(List<CaseMask> masks, RunSettings run, String name) {
        SyntheticFolder dataset = new SyntheticFolder(folder.resolve(name));
        int count = masks.stream().mapToInt(CaseMask::depth).sum();
        FloatTensor blank =
                FloatTensor.generate(i -> -1, 1, run.image().size(), run.image().size());
        try (SampleFile samples = new SampleFile(folder, run)) {
            for (CaseMask mask : masks) {
                for (int z = 0; z < mask.depth(); z++) {
                    var sample = new TrainingSample(blank, run.classLayout().toLabels(mask.slice(z)));
                    samples.add(SyntheticSample.of(
                            new GeneratorVersion(1, 1),
                            samples.gathered(),
                            count,
                            z,
                            sample,
                            mask.fieldOfView(),
                            TestSamples.ORIGIN));
                }
            }
            dataset.write(samples, run, List.of());
        }
        try (Stream<Path> files = Files.list(dataset.path().resolve("labelsTr"))) {
            List<Labels> labels = new ArrayList<>();
            for (Path file : files.sorted().toList()) {
                labels.add(file.toString().endsWith(".png") ? Labels.ofPng(file) : Labels.ofNifti(file));
            }
            return labels;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static <T> double median(List<T> items, ToDoubleFunction<T> value) {
        return items.stream().mapToDouble(value).sorted().toArray()[items.size() / 2];
    }

    private static double distance(double[] one, double[] other) {
        return Math.hypot(one[0] - other[0], Math.hypot(one[1] - other[1], one[2] - other[2]));
    }

    private record Exports(List<Labels> real, List<Labels> made) {}

    /** The values of a label file. */
    private static final class Labels {

        /** Slices, rows and columns. */
        private final int[] size;

        private final byte[] values;

        Labels(int depth, int height, int width, IntUnaryOperator value) {
            this.size = new int[] {depth, height, width};
            this.values = new byte[depth * height * width];
            IntStream.range(0, values.length).forEach(p -> values[p] = (byte) value.applyAsInt(p));
        }

        static Labels ofPng(Path file) throws IOException {
            Raster raster = ImageIO.read(file.toFile()).getRaster();
            return new Labels(
                    1,
                    raster.getHeight(),
                    raster.getWidth(),
                    p -> raster.getSample(p % raster.getWidth(), p / raster.getWidth(), 0));
        }

        /** NIfTI-1 has the lengths from byte 42 on, the bits per voxel at 72 and the offset of the voxels at 108. */
        static Labels ofNifti(Path file) throws IOException {
            try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
                ByteBuffer bytes = ByteBuffer.wrap(in.readAllBytes()).order(ByteOrder.LITTLE_ENDIAN);
                assertThat(bytes.getShort(72)).isIn((short) 8, (short) 16);
                int start = (int) bytes.getFloat(108);
                return new Labels(
                        bytes.getShort(46),
                        bytes.getShort(44),
                        bytes.getShort(42),
                        p -> bytes.get(start + p * (bytes.getShort(72) / 8)));
            }
        }

        int[] voxels(int k) {
            return IntStream.range(0, values.length).filter(p -> values[p] == k).toArray();
        }

        private int[] position(int p) {
            return new int[] {p / size[2] / size[1], p / size[2] % size[1], p % size[2]};
        }

        /** The centroid of a class relative to that of class 1. */
        double[] offset(int k) {
            int[] own = voxels(k);
            int[] first = voxels(1);
            return IntStream.range(0, 3)
                    .mapToDouble(axis -> mean(own, axis) - mean(first, axis))
                    .toArray();
        }

        private double mean(int[] voxels, int axis) {
            return IntStream.of(voxels).map(p -> position(p)[axis]).average().orElseThrow();
        }

        /** The pixel edges between two classes within the slices. */
        long edges(int k, int other) {
            return IntStream.of(voxels(k))
                    .flatMap(p -> IntStream.of(p - 1, p + 1, p - size[2], p + size[2]))
                    .filter(p -> p >= 0 && p < values.length && values[p] == other)
                    .count();
        }

        /** The sizes of the 26-connected pieces of a class, without specks of fewer than five voxels. */
        List<Integer> pieces(int k) {
            BitSet remaining = IntStream.of(voxels(k)).collect(BitSet::new, BitSet::set, BitSet::or);
            List<Integer> sizes = new ArrayList<>();
            while (!remaining.isEmpty()) {
                List<Integer> piece = new ArrayList<>(List.of(remaining.nextSetBit(0)));
                remaining.clear(piece.get(0));
                for (int i = 0; i < piece.size(); i++) {
                    int[] at = position(piece.get(i));
                    for (int step = 0; step < 27; step++) {
                        int next = (clamped(at, 0, step / 9) * size[1] + clamped(at, 1, step / 3 % 3)) * size[2]
                                + clamped(at, 2, step % 3);
                        if (remaining.get(next)) {
                            remaining.clear(next);
                            piece.add(next);
                        }
                    }
                }
                sizes.add(piece.size());
            }
            return sizes.stream().filter(voxels -> voxels >= 5).toList();
        }

        private int clamped(int[] at, int axis, int step) {
            return Math.max(0, Math.min(size[axis] - 1, at[axis] + step - 1));
        }
    }
}
