package org.asyndgan.imaging.prepared;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Sha256;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.image.FieldOfView;
import org.asyndgan.imaging.image.Frame;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.PackedLabels;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.image.Unlabelled;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.scan.DatasetSettings;
import org.asyndgan.imaging.scan.Scan;
import org.asyndgan.imaging.scan.ScanBody;

/**
 * A picture or slice at the run's scale, padded to at least the image size, on the heap or in a file.
 *
 * <p>It is stored as [H, C, W] image values of 16 bits, so that a patch needs one read, and then {@link PackedLabels}
 * of the classes and, if there are any, of the unknown pixels.
 *
 * @param classes one pixel for each stored class, with the class that it is read as
 */
record WorkingCase(Storage storage, Layout layout, LabelMap classes, Source source) {

    private static final float STEPS = 65535;

    /** The intensity of each stored value. */
    private static final FloatTensor EXACT = FloatTensor.generate(value -> value / STEPS * 2 - 1, 1 << Character.SIZE);

    private static final FloatTensor EIGHT_BIT = EightBit.rounded(EXACT);

    WorkingCase(Storage storage, Layout layout, Source source) {
        this(storage, layout, LabelMap.generate(1, layout.classes(), layout.classes(), k -> k), source);
    }

    /** Stores an image [C, H, W] and its labels on the heap. */
    static WorkingCase of(TrainingSample sample, Source source) {
        LabelMap labels = sample.labels();
        return of(sample, labels, FieldOfView.whole(labels.height(), labels.width()), labels.size(), source);
    }

    /** The hash covers the annotation instead of the labels, so that it is the same whether or not a withheld body was found. */
    private static WorkingCase of(
            TrainingSample sample, LabelMap annotation, FieldOfView view, int area, Source source) {
        FloatTensor image = sample.image();
        LabelMap labels = sample.labels();
        Unlabelled open = sample.unlabelled();
        byte[] unknown = open.unknownPixels() == 0
                ? new byte[0]
                : PackedLabels.of(open.pixelsOrNull()).toArray();
        byte[] packed = PackedLabels.of(labels).toArray();
        ByteBuffer bytes = ByteBuffer.allocate(Character.BYTES * image.size() + packed.length + unknown.length);
        CharBuffer values = bytes.asCharBuffer();
        char[] row = new char[labels.width()];
        for (int y = 0; y < labels.height(); y++) {
            for (int first = y * row.length; first < image.size(); first += labels.size()) {
                for (int x = 0; x < row.length; x++) {
                    row[x] = (char) Math.round((image.at(first + x) + 1) / 2 * STEPS);
                }
                values.put(row);
            }
        }
        byte[] stored = bytes.position(Character.BYTES * image.size())
                .put(packed)
                .put(unknown)
                .array();
        MessageDigest digest = Sha256.newDigest();
        digest.update(stored, 0, Character.BYTES * image.size());
        digest.update(unknown);
        open.hosts().forEach((k, host) -> digest.update(new byte[] {k.byteValue(), host.byteValue()}));
        String hash = HexFormat.of()
                .formatHex(digest.digest(PackedLabels.of(annotation).toArray()));
        var layout = new Layout(
                image.dim(0),
                labels.height(),
                labels.width(),
                view,
                area,
                labels.classes(),
                stored.length,
                hash,
                new Gaps(open.hosts(), open.unknownPixels(), unknown.length));
        return new WorkingCase((from, to) -> Arrays.copyOfRange(stored, from, to), layout, source);
    }

    /** Returns every slice of a case, with or without labels. A slice is resampled at each access. */
    static List<WorkingCase> of(LoadedCase loaded, ClassTable classes, DatasetSettings settings, ScanBody bodyOrNull) {
        Scan scan = loaded.scan();
        LabelMap stacked = loaded.classes(classes);
        Unlabelled unlabelled = loaded.unlabelled(classes);
        Resize size = scan.scaled(settings);
        Frame frame = new Frame(size.height(), size.width(), settings.imageSize());
        FieldOfView view = FieldOfView.of(scan.exported(settings), size, settings.imageSize());
        FieldOfView own = FieldOfView.of(new Resize(scan.height(), scan.width()), size, settings.imageSize());
        int area = Math.min(own.height(), own.sourceHeight()) * Math.min(own.width(), own.sourceWidth());
        IntFunction<FloatTensor> images = scan.normalized(settings, size);
        return new LazyList<>(scan.slices(), z -> {
            Unlabelled open = unlabelled.transformed(all -> all.slice(z, scan.height()));
            LabelMap annotation = size.of(open.filled(stacked.slice(z, scan.height())));
            LabelMap labels = bodyOrNull == null
                    ? annotation
                    : BodyMask.added(annotation, bodyOrNull.slice(z).resized(size));
            return of(
                    new TrainingSample(
                            frame.around(images.apply(z)),
                            frame.around(labels),
                            open.transformed(unknown -> resampled(unknown, size, frame))),
                    frame.around(annotation),
                    view,
                    area,
                    Source.of(loaded.file(), z, scan.slices(), scan.spacing()[0]));
        });
    }

    /** The padding is known to be background, except around a slice that has no annotation at all. */
    private static LabelMap resampled(LabelMap unknown, Resize size, Frame frame) {
        LabelMap framed = frame.around(size.of(unknown));
        return unknown.histogram()[0] == 0 ? framed.mapped(k -> 1) : framed;
    }

    /** Leaves out the slices of a case that have no annotation at all. */
    static List<WorkingCase> annotated(List<WorkingCase> slices) {
        List<WorkingCase> kept = new ArrayList<>();
        for (WorkingCase slice : slices) {
            if (slice.layout.gaps().pixels() < slice.height() * slice.width()) {
                kept.add(new WorkingCase(slice.storage, slice.layout, slice.classes, slice.source.at(kept.size())));
            }
        }
        return kept;
    }

    /** Returns the same image with other labels. The change must treat all pixels of a class alike. */
    WorkingCase relabelled(UnaryOperator<LabelMap> change) {
        return new WorkingCase(storage, layout, change.apply(classes), source);
    }

    TrainingSample sample(Crop window) {
        return decode(window, EXACT);
    }

    TrainingSample eightBitSample(Crop window) {
        return decode(window, EIGHT_BIT);
    }

    private TrainingSample decode(Crop window, FloatTensor intensities) {
        LabelMap labels = labels(window);
        int side = window.side();
        CharBuffer rows = ByteBuffer.wrap(
                        storage.read(layout.rowStart(window.top()), layout.rowStart(window.top() + side)))
                .asCharBuffer();
        char[] row = new char[side];
        float[] image = new float[layout.channels() * side * side];
        for (int c = 0; c < layout.channels(); c++) {
            for (int y = 0; y < side; y++) {
                rows.get((y * layout.channels() + c) * width() + window.left(), row);
                for (int x = 0; x < side; x++) {
                    image[(c * side + y) * side + x] = intensities.at(row[x]);
                }
            }
        }
        return new TrainingSample(FloatTensor.adopt(image, layout.channels(), side, side), labels, unlabelled(window));
    }

    LabelMap labels(Crop window) {
        byte[] runs = storage.read(layout.rowStart(height()), layout.labelsEnd());
        return new PackedLabels(height(), width(), layout.classes(), runs)
                .mapped(classes)
                .unpack(window);
    }

    Unlabelled unlabelled(Crop window) {
        if (layout.gaps().pixels() == 0) {
            return new Unlabelled(layout.gaps().hosts(), null);
        }
        byte[] runs = storage.read(layout.labelsEnd(), layout.bytes());
        return new Unlabelled(layout.gaps().hosts(), new PackedLabels(height(), width(), 2, runs).unpack(window));
    }

    int height() {
        return layout.height();
    }

    int width() {
        return layout.width();
    }

    String name() {
        return source.name();
    }

    /** The patient id, or the empty string. */
    String patient() {
        return source.patient();
    }

    void addTo(MessageDigest digest) {
        digest.update((height() + "x" + width() + ":" + layout.sha256()).getBytes(StandardCharsets.US_ASCII));
        // The classes that can occur tell whether the body is shared.
        IntStream.range(0, classes.size()).map(classes::at).distinct().forEach(k -> digest.update((byte) k));
    }

    /** Reads a range of the stored bytes. Thread-safe. */
    @FunctionalInterface
    interface Storage {
        byte[] read(int from, int to);

        /** A private folder on the disk that holds the bytes; empty if they are on the heap. */
        default Optional<Path> folder() {
            return Optional.empty();
        }
    }

    /**
     * The shape of an image, what a window shows of it, the length of its stored bytes, and the hash of its pixels and annotation.
     *
     * @param area the pixels in a window, without those that padding or enlargement has added
     */
    record Layout(
            int channels,
            int height,
            int width,
            FieldOfView view,
            int area,
            int classes,
            int bytes,
            String sha256,
            Gaps gaps) {

        int labelsEnd() {
            return bytes - gaps.bytes();
        }

        int rowStart(int row) {
            return Character.BYTES * row * channels * width;
        }
    }

    /** The {@link Unlabelled#hosts} of an image, and the number and stored length of its unknown pixels. */
    record Gaps(Map<Integer, Integer> hosts, int pixels, int bytes) {}

    /** Where an image comes from. A picture is slice 0; {@code rank} counts only annotated slices; {@code sliceSpacing} is in mm. */
    record Source(String name, String patient, String group, int slice, int rank, double sliceSpacing) {
        static final Source NONE = new Source("", "", "", 0, 0, 1);

        Source at(int otherRank) {
            return new Source(name, patient, group, slice, otherRank, sliceSpacing);
        }

        static Source of(CaseFiles file, int slice, int slices, double sliceSpacing) {
            return new Source(
                    file.name() + (slices > 1 ? ", slice " + slice : ""),
                    file.patient().orElse(""),
                    file.group(),
                    slice,
                    slice,
                    sliceSpacing);
        }
    }
}
