package org.asyndgan.unet;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.DoubleSupplier;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.image.Warp;
import org.asyndgan.nn.device.DeviceSample;
import org.asyndgan.nn.device.SampleTransforms;

/**
 * Random geometric and intensity augmentation of a sample. Each kind has a magnitude and a probability.
 *
 * <p>The kinds, probabilities and order follow nnU-Net (Isensee et al. 2021). A shift is added, because whole images,
 * unlike nnU-Net's patches, are not randomly cropped. Geometric transforms form one {@link Warp} of image and labels;
 * the others leave the labels unchanged. Brightness, contrast and gamma vary in each channel on its own, but
 * alike in the colours of a picture, whose hue tells the tissues apart.
 *
 * @param changes the transforms by kind; absent kinds are never applied
 */
public record SampleAugmentation(Map<Kind, Change> changes) {

    public static final SampleAugmentation NONE = new SampleAugmentation(Map.of());

    /** Stronger and more frequent than nnU-Net's, so that a U-Net relies less on synthetic artefacts. */
    public static final SampleAugmentation STRONG = new SampleAugmentation(Map.of(
            Kind.ROTATE,
            new Change(30, 0.3),
            Kind.SCALE,
            new Change(0.35, 0.3),
            Kind.SHIFT,
            new Change(0.08, 0.5),
            Kind.ELASTIC,
            new Change(0.02, 0.3),
            Kind.GAMMA,
            new Change(0.5, 0.7),
            Kind.BRIGHTNESS,
            new Change(0.25, 0.3),
            Kind.CONTRAST,
            new Change(0.4, 0.4),
            Kind.NOISE,
            new Change(0.2, 0.5),
            Kind.BLUR,
            new Change(1, 0.3),
            Kind.LOW_RESOLUTION,
            new Change(2, 0.3)));

    private static final String NONE_NAME = "none";
    private static final Map<String, SampleAugmentation> BY_NAME = Map.of("strong", STRONG, NONE_NAME, NONE);

    public SampleAugmentation {
        changes = Map.copyOf(changes);
        changes.forEach(SampleAugmentation::requirePossible);
    }

    private static void requirePossible(Kind kind, Change change) {
        int min = kind == Kind.LOW_RESOLUTION ? 1 : 0;
        if (!(change.magnitude() > min && change.magnitude() <= kind.limit)
                || !(change.probability() > 0 && change.probability() <= 1)) {
            throw new IllegalArgumentException("The augmentation " + kind.text() + "=" + change
                    + " must be above " + min + " and at most " + kind.limit
                    + ", with a probability above 0 and at most"
                    + " 1, such as " + kind.text() + "=" + STRONG.changes().getOrDefault(kind, new Change(1, 0.3)));
        }
    }

    /** The available transforms. Each is described in terms of its magnitude m. */
    public enum Kind {
        /** Rotation by an angle uniform in [−m, m] degrees. */
        ROTATE(180),
        /** Scaling by exp(u), with u uniform in [−m, m]. */
        SCALE(2),
        /** Translation along each axis, uniform in [−m, m] as a fraction of the side length. */
        SHIFT(1),
        /** Smooth displacement with standard deviation m, as a fraction of the side length. */
        ELASTIC(0.5),
        /** Gamma correction with exponent exp(n), where n is normal with standard deviation m. */
        GAMMA(2),
        /** Brightness scaling by exp(u), with u uniform in [−m, m]. */
        BRIGHTNESS(2),
        /** Contrast scaling by exp(u), with u uniform in [−m, m]. */
        CONTRAST(2),
        /** Gaussian noise with a standard deviation uniform in [0, m], for images in [−1, 1]. */
        NOISE(2),
        /** Gaussian blur with a standard deviation uniform in [0, m] pixels. */
        BLUR(32),
        /** Simulated low resolution, with a downsampling factor uniform in [1, m]. */
        LOW_RESOLUTION(16),

        /** Blanks up to m random channels, but never all, for use at sites that lack a modality. */
        DROP_CHANNEL(7);

        private final double limit;

        Kind(double limit) {
            this.limit = limit;
        }

        private String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /**
     * The strength of one kind.
     *
     * @param magnitude the maximum, in the kind's unit
     * @param probability in (0, 1]
     */
    public record Change(double magnitude, double probability) {

        /** Returns text such as {@code 15@0.2}. */
        @Override
        public String toString() {
            return magnitude + "@" + probability;
        }
    }

    /**
     * Reads {@code strong}, {@code none} or a list such as
     * {@code rotate=15@0.2,shift=0.08@0.5}, whose entries are these names or kind=magnitude@probability.
     *
     * @throws IllegalArgumentException if the text is not valid
     */
    public static SampleAugmentation parse(String text) {
        Map<Kind, Change> changes = new EnumMap<>(Kind.class);
        for (String part : text.split(",", -1)) {
            if (BY_NAME.containsKey(part.trim())) {
                changes.putAll(BY_NAME.get(part.trim()).changes());
                continue;
            }
            String[] sides = part.trim().split("[=@]", -1);
            Kind kind = Arrays.stream(Kind.values())
                    .filter(one -> one.text().equals(sides[0]))
                    .findFirst()
                    .orElseThrow(() -> unreadable(text, null));
            if (sides.length != 3) {
                throw unreadable(text, null);
            }
            try {
                changes.put(kind, new Change(Double.parseDouble(sides[1]), Double.parseDouble(sides[2])));
            } catch (NumberFormatException e) {
                throw unreadable(text, e);
            }
        }
        return new SampleAugmentation(changes);
    }

    private static IllegalArgumentException unreadable(String text, Exception why) {
        return new IllegalArgumentException(
                "The augmentation \"" + text + "\" is not valid. Use strong, none or a list of kinds"
                        + " with magnitude and probability, such as " + STRONG,
                why);
    }

    /** Returns the format that {@link #parse} accepts. */
    @Override
    public String toString() {
        return changes.isEmpty()
                ? NONE_NAME
                : new TreeMap<>(changes)
                        .entrySet().stream()
                                .map(entry -> entry.getKey().text() + "=" + entry.getValue())
                                .collect(Collectors.joining(","));
    }

    /** Returns this augmentation with its noise multiplied by a factor in (0, 1]. */
    SampleAugmentation withNoiseTimes(double factor) {
        Map<Kind, Change> scaled = new HashMap<>(changes);
        scaled.computeIfPresent(Kind.NOISE, (_, noise) -> new Change(factor * noise.magnitude(), noise.probability()));
        return new SampleAugmentation(scaled);
    }

    /**
     * Augments a sample whose image is in [−1, 1]. Noise may push values outside that range.
     *
     * @param isRgb whether the channels are the colours of a picture
     */
    public TrainingSample of(TrainingSample sample, boolean isRgb, SplittableRandom random) {
        if (changes.isEmpty()) {
            return sample;
        }
        var transforms = new HostTransforms(sample);
        apply(transforms, sample.image().shape(), isRgb, random);
        return transforms.result();
    }

    /** Returns a sample that the engine's device will augment. It is for one pass, which consumes {@code random}. */
    DeviceSample forDevice(TrainingSample sample, boolean isRgb, SplittableRandom random) {
        return new DeviceSample(
                sample.image(),
                sample.knownLabels(),
                sample.labels().classes(),
                device -> apply(device, sample.image().shape(), isRgb, random));
    }

    private void apply(SampleTransforms sample, int[] shape, boolean isRgb, SplittableRandom random) {
        int channels = shape[0];
        int height = shape[1];
        int width = shape[2];
        warp(sample, height, width, random);
        if (isApplied(Kind.NOISE, random)) {
            sample.addNoise(magnitude(Kind.NOISE) * random.nextDouble(), random);
        }
        if (isApplied(Kind.BLUR, random)) {
            sample.blur(gaussianKernel(magnitude(Kind.BLUR) * random.nextDouble()));
        }
        if (isApplied(Kind.BRIGHTNESS, random)) {
            sample.changeBrightness(factors(channels, isRgb, () -> uniform(Kind.BRIGHTNESS, random)));
        }
        if (isApplied(Kind.CONTRAST, random)) {
            sample.changeContrast(factors(channels, isRgb, () -> uniform(Kind.CONTRAST, random)));
        }
        if (isApplied(Kind.LOW_RESOLUTION, random)) {
            double factor = 1 + (magnitude(Kind.LOW_RESOLUTION) - 1) * random.nextDouble();
            sample.coarsen(
                    Math.max(1, (int) Math.round(height / factor)), Math.max(1, (int) Math.round(width / factor)));
        }
        if (isApplied(Kind.GAMMA, random)) {
            sample.correctGamma(factors(channels, isRgb, () -> magnitude(Kind.GAMMA) * random.nextGaussian()));
        }
        int dropped = isApplied(Kind.DROP_CHANNEL, random) ? (int) magnitude(Kind.DROP_CHANNEL) : 0;
        for (int i = 0; i < Math.min(dropped, channels - 1); i++) {
            sample.blank(random.nextInt(channels));
        }
    }

    private static double[] factors(int channels, boolean isShared, DoubleSupplier logarithm) {
        double first = logarithm.getAsDouble();
        return DoubleStream.iterate(first, previous -> isShared ? previous : logarithm.getAsDouble())
                .limit(channels)
                .map(Math::exp)
                .toArray();
    }

    static double[] gaussianKernel(double deviation) {
        int radius = (int) Math.ceil(3 * deviation);
        double[] weights = new double[2 * radius + 1];
        Arrays.setAll(weights, i -> i == radius ? 1 : Math.exp(-Math.pow((i - radius) / deviation, 2) / 2));
        double sum = Arrays.stream(weights).sum();
        return Arrays.stream(weights).map(weight -> weight / sum).toArray();
    }

    private void warp(SampleTransforms sample, int height, int width, SplittableRandom random) {
        boolean rotates = isApplied(Kind.ROTATE, random);
        double radians = rotates ? Math.toRadians(uniform(Kind.ROTATE, random)) : 0;
        boolean scales = isApplied(Kind.SCALE, random);
        double scale = scales ? Math.exp(uniform(Kind.SCALE, random)) : 1;
        boolean shifts = isApplied(Kind.SHIFT, random);
        double down = shifts ? height * uniform(Kind.SHIFT, random) : 0;
        double right = shifts ? width * uniform(Kind.SHIFT, random) : 0;
        boolean displaces = isApplied(Kind.ELASTIC, random);
        if (!(rotates || scales || shifts || displaces)) {
            return;
        }
        Warp warp = new Warp(height, width, radians, scale, down, right);
        if (displaces) {
            warp.displace(/* knots= */ 4, magnitude(Kind.ELASTIC) * Math.min(height, width), random);
        }
        sample.warp(warp.rows(), warp.columns());
    }

    private boolean isApplied(Kind kind, SplittableRandom random) {
        Change change = changes.get(kind);
        return change != null && random.nextDouble() < change.probability();
    }

    private double magnitude(Kind kind) {
        return changes.get(kind).magnitude();
    }

    private double uniform(Kind kind, SplittableRandom random) {
        return magnitude(kind) * (2 * random.nextDouble() - 1);
    }
}
