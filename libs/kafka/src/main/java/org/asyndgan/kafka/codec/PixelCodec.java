package org.asyndgan.kafka.codec;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.image.FieldOfView;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.protocol.EightBitGradient;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.schemas.FieldOfViewField;
import org.asyndgan.schemas.LabelsField;
import org.asyndgan.schemas.TensorField;

/** Converts masks, images and gradients at one byte per element. Decoding rejects shapes that differ from the run's. */
record PixelCodec(int batchSize, int channels, int size, int classes) {

    PixelCodec(RunSettings run) {
        this(run.batchSize(), run.channels(), run.image().size(), run.classes());
    }

    /** For batches and gradients, which show patches. */
    static PixelCodec ofPatches(RunSettings run) {
        return new PixelCodec(run.batchSize(), run.channels(), run.geometry().patchSize(), run.classes());
    }

    /** For draft batches and their answers. */
    static PixelCodec ofDrafts(RunSettings run) {
        return new PixelCodec(
                run.geometry().draftBatchShape()[0],
                run.channels(),
                run.geometry().draftSize(),
                run.classes());
    }

    /** Whether a tensor claims the shape of this codec's batches. */
    boolean matches(TensorField batch) {
        return batch.getShape().equals(List.of(batchSize, channels, size, size));
    }

    /** The size of a batch in which each image comes with this many more bytes. */
    long batchBytes(long morePerImage) {
        return batchSize * (imageBytes() + morePerImage);
    }

    long maskBytes() {
        return (long) size * size;
    }

    long imageBytes() {
        return channels * maskBytes();
    }

    static LabelsField encode(LabelMap labels) {
        return new LabelsField(labels.height(), labels.classes(), ByteBuffer.wrap(labels.toArray()));
    }

    static FieldOfViewField encode(FieldOfView view) {
        return new FieldOfViewField(view.height(), view.width(), view.sourceHeight(), view.sourceWidth());
    }

    /** Quantises images in [-1, 1] with an error of at most 1/255. */
    static TensorField encode(FloatTensor images) {
        return tensor(images, List.of(), EightBit.encode(images));
    }

    static TensorField encode(SiteCorrection answer) {
        EightBitGradient rounded = EightBitGradient.of(answer.values(), answer.batch());
        return tensor(answer.values(), Arrays.stream(rounded.factors()).boxed().toList(), rounded.levels());
    }

    private static TensorField tensor(FloatTensor shaped, List<Double> factors, byte[] data) {
        return new TensorField(Arrays.stream(shaped.shape()).boxed().toList(), factors, ByteBuffer.wrap(data));
    }

    LabelMap labels(LabelsField mask) {
        Fields.require(
                mask.getSize() == size && mask.getClasses() == classes,
                "the mask has size %d and %d classes, but the run requires %d and %d",
                mask.getSize(),
                mask.getClasses(),
                size,
                classes);
        byte[] labels = bytes(mask.getData(), maskBytes());
        int highest = 0;
        for (byte label : labels) {
            highest = Math.max(highest, label & 0xFF);
        }
        Fields.require(highest < classes, "label %d is out of range for %d classes", highest, classes);
        return LabelMap.adopt(size, size, classes, labels);
    }

    FieldOfView fieldOfView(FieldOfViewField viewOrNull) {
        return viewOrNull == null
                ? FieldOfView.whole(size, size)
                : new FieldOfView(
                        viewOrNull.getHeight(),
                        viewOrNull.getWidth(),
                        viewOrNull.getSourceHeight(),
                        viewOrNull.getSourceWidth());
    }

    /** Decodes an image of shape [C, H, W]. */
    FloatTensor image(TensorField tensor) {
        int[] shape = shape(tensor, channels, size, size);
        return EightBit.decode(bytes(tensor.getData(), imageBytes()), shape);
    }

    /** Decodes images of shape [B, C, H, W]. */
    FloatTensor images(TensorField tensor) {
        int[] shape = shape(tensor, batchSize, channels, size, size);
        return EightBit.decode(bytes(tensor.getData(), batchSize * imageBytes()), shape);
    }

    /** Decodes a gradient [B, C, H, W]. Non-finite elements become NaN. */
    FloatTensor gradient(TensorField tensor) {
        int[] shape = shape(tensor, batchSize, channels, size, size);
        double[] factors =
                tensor.getFactors().stream().mapToDouble(Double::doubleValue).toArray();
        int maps = batchSize * channels;
        Fields.require(factors.length == maps, "there are %d factors for %d maps", factors.length, maps);
        for (double factor : factors) {
            Fields.require(factor >= 0 && factor <= EightBitGradient.MAX_FACTOR, "factor %s is out of range", factor);
        }
        return new EightBitGradient(bytes(tensor.getData(), batchSize * imageBytes()), factors).toTensor(shape);
    }

    private static int[] shape(TensorField tensor, int... expected) {
        List<Integer> given = tensor.getShape();
        Fields.require(
                given.size() == expected.length, "the tensor has %d axes, not %d", given.size(), expected.length);
        List<Integer> ofRun = Arrays.stream(expected).boxed().toList();
        Fields.require(ofRun.equals(given), "the tensor has shape %s, but the run requires %s", given, ofRun);
        return expected;
    }

    private static byte[] bytes(ByteBuffer data, long expected) {
        Fields.require(data.remaining() == expected, "there are %d bytes for %d elements", data.remaining(), expected);
        byte[] bytes = new byte[data.remaining()];
        data.duplicate().get(bytes);
        return bytes;
    }
}
