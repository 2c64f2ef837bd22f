package org.asyndgan.imaging.dataset;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.Frame;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.Resize;

/** A picture or slice at the run's scale, padded to at least the image size, with 16 bits per image value. */
final class WorkingCase {

    private static final float STEPS = 65535;

    private final int channels;
    private final char[] samples;
    private final LabelMap labels;
    private final Source source;

    WorkingCase(FloatTensor image, LabelMap labels, Source source) {
        this(new char[image.size()], labels, source);
        for (int i = 0; i < samples.length; i++) {
            samples[i] = (char) Math.round((image.at(i) + 1) / 2 * STEPS);
        }
    }

    private WorkingCase(char[] samples, LabelMap labels, Source source) {
        this.channels = samples.length / labels.size();
        this.samples = samples;
        this.labels = labels;
        this.source = source;
    }

    /** Returns every slice of a case, with or without labels. */
    static List<WorkingCase> of(LoadedCase loaded, ClassTable classes, DatasetSettings settings, ScanBody bodyOrNull) {
        Scan scan = loaded.scan();
        LabelMap stacked = loaded.classes(classes);
        Resize size = scan.scaled(settings);
        Frame frame = new Frame(size.height(), size.width(), settings.imageSize());
        List<WorkingCase> slices = new ArrayList<>();
        IntFunction<FloatTensor> images = scan.normalized(settings, size);
        for (int z = 0; z < scan.slices(); z++) {
            LabelMap labels = size.of(stacked.slice(z, scan.height()));
            if (bodyOrNull != null) {
                labels = BodyMask.added(labels, bodyOrNull.slice(z).resized(size));
            }
            slices.add(new WorkingCase(
                    frame.around(images.apply(z)),
                    frame.around(labels),
                    new Source(
                            loaded.file().name() + (scan.slices() > 1 ? ", slice " + z : ""),
                            loaded.file().patient().orElse(""),
                            z,
                            scan.spacing()[0])));
        }
        return slices;
    }

    WorkingCase with(LabelMap other) {
        return new WorkingCase(samples, other, source);
    }

    TrainingSample sample(Crop window) {
        FloatTensor image = FloatTensor.generate(
                i -> samples[window.source(i, labels.height(), labels.width())] / STEPS * 2 - 1,
                channels,
                window.side(),
                window.side());
        return new TrainingSample(image, window.of(labels));
    }

    String name() {
        return source.name();
    }

    /** The patient id, or the empty string. */
    String patient() {
        return source.patient();
    }

    void addTo(MessageDigest digest) {
        ByteBuffer bytes = ByteBuffer.allocate(3 * Integer.BYTES + samples.length * Character.BYTES);
        bytes.putInt(channels)
                .putInt(labels.height())
                .putInt(labels.width())
                .asCharBuffer()
                .put(samples);
        digest.update(bytes.clear());
        digest.update(labels.toArray());
    }

    LabelMap labels() {
        return labels;
    }

    Source source() {
        return source;
    }

    /** Where an image comes from. A picture is slice 0; {@code sliceSpacing} is in mm. */
    record Source(String name, String patient, int slice, double sliceSpacing) {
        static final Source NONE = new Source("", "", 0, 1);
    }
}
