package org.asyndgan.imaging.dataset;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.IntensityWindow;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.image.Resize;

/** A case at working size, with 16 bits per image value. */
final class WorkingCase {

    private static final float STEPS = 65535;

    private final int channels;
    private final char[] samples;
    private final LabelMap labels;

    WorkingCase(FloatTensor image, LabelMap labels) {
        this(image.dim(0), new char[image.size()], labels);
        for (int i = 0; i < samples.length; i++) {
            samples[i] = sample(image.at(i));
        }
    }

    private WorkingCase(int channels, char[] samples, LabelMap labels) {
        this.channels = channels;
        this.samples = samples;
        this.labels = labels;
    }

    private static char sample(float value) {
        return (char) Math.round((value + 1) / 2 * STEPS);
    }

    static WorkingCase of(LoadedCase loaded, ClassTable classes, DatasetSettings settings) {
        RawImage raw = loaded.image();
        requireChannels(loaded, settings.channels());
        IntensityWindow window = settings.intensityScaling().window(raw);
        LabelMap labels = classes.read(loaded.label(), loaded.file().label().toString());
        if (settings.shorterSide() > 0) {
            Resize resize = Resize.shorterSide(raw.height(), raw.width(), settings.shorterSide());
            return new WorkingCase(resize.of(raw, window, settings.channels()), resize.of(labels));
        }
        if (Math.min(raw.height(), raw.width()) < settings.imageSize()) {
            throw new DatasetException(
                    ErrorCode.IMAGE_TOO_SMALL,
                    "Image " + loaded.file().image() + " is " + LoadedCase.size(raw)
                            + " pixels, too small for a crop of " + settings.imageSize() + " x "
                            + settings.imageSize() + ". Lower --image-size, or use --image-fit resize.");
        }
        char[] samples = new char[samples(loaded.file(), settings.channels(), raw.height(), raw.width())];
        for (int i = 0; i < samples.length; i++) {
            samples[i] = sample(window.of(raw.at(i % raw.size())));
        }
        return new WorkingCase(settings.channels(), samples, labels);
    }

    /** Returns C · H · W, checking for overflow, because a grey image triples in size in a colour run. */
    static int samples(CaseFiles file, int channels, int height, int width) {
        try {
            return Math.multiplyExact(Math.multiplyExact(channels, height), width);
        } catch (ArithmeticException e) {
            throw new DatasetException(
                    ErrorCode.IMAGE_UNREADABLE,
                    "Image " + file.image() + " is " + width + " x " + height + " pixels, which in " + channels
                            + " channels exceeds the maximum array size. Split it into smaller images, or use"
                            + " --image-fit resize.",
                    e);
        }
    }

    private static void requireChannels(LoadedCase loaded, int channels) {
        if (loaded.image().channels() > channels) {
            throw new DatasetException(
                    ErrorCode.CHANNEL_MISMATCH,
                    "Image " + loaded.file().image()
                            + " is in colour, but the run's images have 1 channel. Start the run with --image-channels"
                            + " 3, or convert the image to grey.");
        }
    }

    FloatTensor image(Crop window) {
        int side = window.side();
        float[] values = new float[channels * side * side];
        for (int i = 0; i < values.length; i++) {
            int row = i / (side * side) * labels.height() + window.top() + i / side % side;
            values[i] = samples[row * labels.width() + window.left() + i % side] / STEPS * 2 - 1;
        }
        return FloatTensor.adopt(values, channels, side, side);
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
}
