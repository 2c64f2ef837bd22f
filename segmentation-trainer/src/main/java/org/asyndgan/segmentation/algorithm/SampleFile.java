package org.asyndgan.segmentation.algorithm;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.LazyList;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.image.FieldOfView;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SyntheticSample;
import org.asyndgan.runtime.checkpoint.ScratchFile;

/**
 * Stores a synthetic data set in a temporary file, at one byte per element, until it is closed.
 *
 * <p>Samples may arrive in any order and more than once, because they are republished after a crash. Once the data set
 * is complete, any thread may read it. I/O errors are thrown as ADG-712.
 */
public final class SampleFile implements AutoCloseable {

    /** The disk space that writing a data set takes at most, in sizes of this file: the file, a copy, and the cases at two bytes per value. */
    public static final int COPIES_WHEN_WRITTEN = 4;

    private final ScratchFile file;
    private final int channels;
    private final int side;
    private final RunSettings run;
    private final BitSet stored = new BitSet();
    private final BitSet continuesVolume = new BitSet();
    private final BitSet classes = new BitSet();

    /** By the index of a case's first sample. */
    private final NavigableMap<Integer, FieldOfView> views = new TreeMap<>();
    /** Likewise. */
    private final Map<Integer, SiteId> styles = new HashMap<>();

    private int gathered;
    private SyntheticSample first;

    /** Creates an empty file in this folder, and the folder if necessary. */
    public SampleFile(Path folder, RunSettings run) {
        this.channels = run.channels();
        this.side = run.image().size();
        this.run = run;
        this.file = new ScratchFile(folder, run.geometry().bytesPerSample(), ErrorCode.DATASET_NOT_WRITTEN);
    }

    /**
     * Stores a sample, unless one with its index is already stored. Only the highest revision is kept.
     *
     * @throws IllegalArgumentException if its shape is not the run's, or its count differs from that of earlier samples
     */
    public void add(SyntheticSample sample) {
        int age =
                first == null ? 0 : first.origin().revision() - sample.origin().revision();
        if (age < 0) {
            stored.clear();
            continuesVolume.clear();
            classes.clear();
            views.clear();
            styles.clear();
            gathered = 0;
            first = null;
        }
        if (age > 0 || stored.get(sample.index())) {
            return;
        }
        if (sample.image().size() != channels * side * side
                || sample.labels().size() != side * side
                || (first != null && sample.count() != first.count())) {
            throw new IllegalArgumentException("Sample " + sample.index() + " of " + sample.count() + ", "
                    + sample.image() + ", does not belong to this run's data set");
        }
        file.write(sample.index(), encode(sample.toTrainingSample()));
        stored.set(sample.index());
        int[] pixels = sample.labels().histogram();
        IntStream.range(0, pixels.length).filter(k -> pixels[k] > 0).forEach(classes::set);
        continuesVolume.set(sample.index(), sample.slice() > 0);
        if (sample.slice() == 0) {
            views.put(sample.index(), sample.fieldOfView());
            sample.style().ifPresent(site -> styles.put(sample.index(), site));
        }
        gathered++;
        if (first == null || sample.index() < first.index()) {
            first = sample;
        }
    }

    public boolean isWhole() {
        return gathered > 0 && gathered == expected();
    }

    /** Number of samples received so far. */
    public int gathered() {
        return gathered;
    }

    /** Size of the data set; 0 before the first sample arrives. */
    public int expected() {
        return first == null ? 0 : first.count();
    }

    /** The stored sample with the lowest index, whose origin is that of all. Requires at least one sample. */
    public SyntheticSample first() {
        return Objects.requireNonNull(first, "No sample has arrived yet");
    }

    /** A read-only view of the complete data set, in index order. Each access reads from the file. */
    public List<TrainingSample> samples() {
        if (!isWhole()) {
            throw new IllegalStateException("Only " + gathered + " of " + expected() + " samples have arrived");
        }
        return new LazyList<>(
                gathered, index -> decode(file.read(index, run.geometry().bytesPerSample()), run));
    }

    /** The {@link #samples} by volume; empty if they are pictures or unrelated slices. */
    public List<List<TrainingSample>> volumes() {
        List<List<TrainingSample>> volumes = new ArrayList<>();
        for (int start = 0; start < gathered && !continuesVolume.isEmpty(); ) {
            int end = continuesVolume.nextClearBit(start + 1);
            volumes.add(samples().subList(start, end));
            start = end;
        }
        return volumes;
    }

    /** The masks of the {@link #volumes}. Each access reads from the file. */
    public List<CaseMask> masks() {
        List<List<TrainingSample>> volumes = volumes();
        List<FieldOfView> fields = List.copyOf(views.values());
        return new LazyList<>(
                volumes.size(),
                i -> CaseMask.generate(
                                volumes.get(i).size(),
                                z -> volumes.get(i).get(z).labels())
                        .within(fields.get(i)));
    }

    /** The indices of the run's foreground labels that no stored mask has. */
    public List<Integer> absentClasses() {
        return IntStream.range(1, run.image().labels().size())
                .filter(k -> !classes.get(k))
                .boxed()
                .toList();
    }

    /** The part of one of the {@link #samples} that is not padding. */
    public FieldOfView fieldOfView(int index) {
        return views.floorEntry(index).getValue();
    }

    /** The site whose style one of the {@link #samples} has, if its case states that. */
    public Optional<SiteId> style(int index) {
        return Optional.ofNullable(styles.get(views.floorKey(index)));
    }

    @Override
    public void close() {
        file.close();
    }

    /** Returns the image and then the mask, at one byte per element. */
    public static byte[] encode(TrainingSample sample) {
        return ByteBuffer.allocate(sample.image().size() + sample.labels().size())
                .put(EightBit.encode(sample.image()))
                .put(sample.labels().toArray())
                .array();
    }

    /** Inverts {@link #encode} for a sample of this run. */
    public static TrainingSample decode(byte[] bytes, RunSettings run) {
        int side = run.image().size();
        int image = run.channels() * side * side;
        return new TrainingSample(
                EightBit.decode(Arrays.copyOf(bytes, image), run.channels(), side, side),
                LabelMap.adopt(
                        side, side, run.image().labels().size(), Arrays.copyOfRange(bytes, image, bytes.length)));
    }
}
