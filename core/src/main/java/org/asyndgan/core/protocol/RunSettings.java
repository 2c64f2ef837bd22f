package org.asyndgan.core.protocol;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.asyndgan.imaging.dataset.Augmentation;
import org.asyndgan.imaging.dataset.DatasetSettings;
import org.asyndgan.imaging.dataset.Fit;
import org.asyndgan.imaging.dataset.IntensityScaling;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.nn.architecture.AdversarialLoss;
import org.asyndgan.nn.architecture.DiscriminatorKind;
import org.asyndgan.nn.architecture.DiscriminatorNetwork;
import org.asyndgan.nn.architecture.ResnetSettings;
import org.asyndgan.nn.architecture.ResnetSettings.Decoder;
import org.asyndgan.nn.architecture.UNetSettings;
import org.asyndgan.nn.network.LearningRate;

/**
 * The run file: all settings that the parties of a run share. The centre writes it once, and everybody else reads it.
 *
 * <p>It names no site and has no say in what leaves one. A setting is named by its path, such as {@code image.size}.
 * Sites get it over the network, so each constructor bounds its values and throws {@link IllegalArgumentException}.
 * Call {@link #requireNetworksFit} before opening its networks.
 */
public record RunSettings(
        @Help("Name of the run") String name,
        @Help("Seed of all random numbers but the sites' secret ones") long seed,
        @Help("ASYNC folds gradients as they come, SYNC waits for the quorum") FoldMode mode,
        @Help("Optimiser steps of the generator") long steps,
        @Help("Images a site and step") int batchSize,
        @Help("Learning rate of the generator") double learningRate,
        @Help("Adversarial loss") AdversarialLoss loss,
        @Help("Weight of a site: its share of the images, or equal") SiteWeighting weighting,
        @Help("Sites that the first step and each sync step wait for; 0 for all") int quorum,
        @Help("Seconds after which a sync step takes the answers that it has; 0 for never") double deadline,
        @Help("Age in steps up to which async mode folds a gradient") int maxStaleness,
        ImageSettings image,
        GeneratorSettings generator,
        DiscriminatorSettings discriminator,
        SegmentationSettings segmentation) {

    /** The defaults; docs/experiments.md shows how they were chosen. */
    public static final RunSettings DEFAULT = new RunSettings(
            "run",
            /* seed= */ 1,
            FoldMode.ASYNC,
            /* steps= */ 10_000,
            /* batchSize= */ 1,
            /* learningRate= */ 0.001,
            AdversarialLoss.LEAST_SQUARES,
            SiteWeighting.IMAGES,
            /* quorum= */ 0,
            /* deadline= */ 0,
            /* maxStaleness= */ 64,
            new ImageSettings(
                    64, 1, List.of(0, 255), Fit.RESIZE, 0, IntensityScaling.PERCENTILE, Augmentation.MIRROR, 1),
            new GeneratorSettings(16, 4, 0, Decoder.NEAREST_MASK, 3, 0.995, 0),
            new DiscriminatorSettings(DiscriminatorKind.CLASSWISE_PATCH, 24, 2, 0.001, false),
            new SegmentationSettings(1000, 16, 16, 3, 0.002, "strong"));

    /** Share of a run after which the GAN's learning rates fall to 0, as in pix2pix. */
    private static final double DECAY_FROM = 0.5;

    private static final int MAX_STEPS = 1_000_000_000;
    private static final int MAX_ELEMENTS_PER_BATCH = 1 << 26;
    private static final int MAX_ROWS_PER_PASS = 32;
    private static final int MAX_PIXELS_PER_PASS = MAX_ROWS_PER_PASS * 64 * 64;

    public RunSettings {
        require(
                name.matches("[a-z0-9][a-z0-9-]{0,59}"),
                "'" + RunJson.printable(name) + "' cannot name a run, because it is part of topic names; use up to 60"
                        + " lower-case letters, digits and hyphens");
        requireRange("steps", steps, 1, MAX_STEPS);
        requireRange("batchSize", batchSize, 1, 4096);
        requireRate("learningRate", learningRate);
        requireRange("quorum", quorum, 0, 10_000);
        requireRange("deadline", deadline, 0, 10_000_000);
        requireRange("maxStaleness", maxStaleness, 0, 10_000);
        require(
                (long) batchSize * image.channels() * image.size() * image.size() <= MAX_ELEMENTS_PER_BATCH,
                "A batch of " + batchSize + " images of size " + image.size()
                        + " is larger than the 64 MiB of one record; lower batchSize or image.size");
    }

    /**
     * Reads a run file; settings that it does not name have their defaults.
     *
     * @throws IllegalArgumentException if it is not a JSON object of at most 16,384 characters, or as {@link #with(Map)}
     */
    public static RunSettings fromJson(String json) {
        return DEFAULT.with(valuesIn(json));
    }

    /** The settings that a JSON object names, by path, still unchecked. */
    public static Map<String, Object> valuesIn(String json) {
        return RunJson.parse(json);
    }

    /** All settings as indented JSON; equal settings give equal text. */
    public String toJson() {
        return RunJson.write(this);
    }

    /** All settings by path, in the order of the file; an enum is its name. */
    public Map<String, Object> values() {
        return RunJson.values(this);
    }

    /** A copy with one setting changed, as in {@code with("image.size", 32)}. */
    public RunSettings with(String path, Object value) {
        return with(Map.of(path, value));
    }

    /**
     * A copy with several settings changed at once.
     *
     * @param changes by path; a value has the type of its setting, or is its text
     * @throws IllegalArgumentException if a path is unknown or a value is of the wrong type or out of range
     */
    public RunSettings with(Map<String, ?> changes) {
        return RunJson.change(this, changes);
    }

    /** K, the background included. */
    public int classes() {
        return image.labels().size();
    }

    /** The generator's learning rate over the run. */
    public LearningRate rate() {
        return new LearningRate(learningRate, DECAY_FROM);
    }

    /** The discriminators' learning rate, by a site's own count of answers. */
    public LearningRate discriminatorRate() {
        return new LearningRate(discriminator.learningRate(), DECAY_FROM);
    }

    /** A U-Net's learning rate: nnU-Net's polynomial decay. */
    public LearningRate segmentationRate() {
        return new LearningRate(segmentation.learningRate(), 0, 0.9);
    }

    /** Images that the generator evaluates at once: 32 of 64 × 64, as many pixels of larger ones, at least a batch. */
    public int rowsPerPass() {
        return Math.max(batchSize, Math.min(MAX_ROWS_PER_PASS, MAX_PIXELS_PER_PASS / (image.size() * image.size())));
    }

    /** Unanswered batches that a site may have. */
    public int inFlight() {
        return mode == FoldMode.SYNC ? 1 : 2;
    }

    /** Age in steps up to which a gradient is folded. */
    public int allowedStaleness() {
        return mode == FoldMode.SYNC ? 0 : maxStaleness;
    }

    /** G: its input is the one-hot mask, and the mask times each number of the site code. */
    public ResnetSettings generatorNetwork() {
        int inputs = classes() * (1 + generator.siteCode());
        return new ResnetSettings(
                inputs,
                image.channels(),
                generator.width(),
                generator.blocks(),
                generator.dropout(),
                generator.decoder());
    }

    public DiscriminatorNetwork discriminatorNetwork() {
        return discriminator.kind().network(classes(), image.channels(), discriminator.width(), discriminator.layers());
    }

    public UNetSettings uNet() {
        return new UNetSettings(image.channels(), classes(), segmentation.width(), segmentation.depth());
    }

    /** How files become pairs; without symmetries, which training adds. */
    public DatasetSettings dataset() {
        return new DatasetSettings(
                image.size(), image.fit(), image.loadSize(), image.channels(), image.scaling(), Augmentation.NONE);
    }

    /**
     * Checks the image settings against each other and against the three networks.
     *
     * @throws IllegalArgumentException naming the setting to change
     */
    public void requireNetworksFit() {
        int size = dataset().imageSize();
        boolean segments = discriminator.kind().segments();
        int divisor = Math.max(segments ? 8 : 4, 1 << segmentation.depth());
        require(
                size >= 16 && size % divisor == 0,
                "image.size " + size + " does not fit the networks, which halve it; choose a multiple of " + divisor
                        + ", at least 16");
        require(
                segments || size >> discriminator.layers() >= 4,
                "image.size " + size + " is too small for " + discriminator.layers() + " discriminator.layers, each of"
                        + " which halves it; take fewer, or a size of " + (4 << discriminator.layers()) + " or more");
    }

    private static void requireRange(String path, Number value, long least, long most) {
        require(
                value.doubleValue() >= (double) least && value.doubleValue() <= (double) most,
                path + " " + value + " is out of range; choose " + least + " to " + most);
    }

    private static void requireRate(String path, double value) {
        require(value > 0 && value <= 1, path + " " + value + " is out of range; choose above 0, up to 1");
    }

    private static void requireShare(String path, double value) {
        require(value >= 0 && value < 1, path + " " + value + " is out of range; choose 0 to below 1");
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /** The images and masks that the networks see. */
    public record ImageSettings(
            @Help("Side of the square images, pixels") int size,
            @Help("1 for grey, 3 for colour") int channels,
            @Help("Values of the label files, one a class, background first") List<Integer> labels,
            @Help("RESIZE scales whole images, CROP cuts windows out") Fit fit,
            @Help("Pixels of the shorter side before CROP cuts; 0 keeps the file's") int loadSize,
            @Help("How intensities become [-1, 1]") IntensityScaling scaling,
            @Help("Flips and turns in which pairs are shown") Augmentation symmetry,
            @Help("Windows that CROP cuts of each image") int views) {

        public ImageSettings {
            labels = List.copyOf(labels);
            requireRange("image.size", size, 1, 2048);
            requireRange("image.channels", channels, 1, 3);
            requireRange("The number of image.labels", labels.size(), 2, LabelMap.MAX_CLASSES);
            labels.forEach(label -> requireRange("image.labels", label, 0, 0xFFFFFF));
            require(Set.copyOf(labels).size() == labels.size(), "image.labels repeats a value; name each once");
            requireRange("image.loadSize", loadSize, 0, 8192);
            requireRange("image.views", views, 1, 1024);
        }
    }

    /** The central generator and its release. */
    public record GeneratorSettings(
            @Help("Feature maps of the generator's first convolution") int width,
            @Help("Residual blocks of the generator") int blocks,
            @Help("Dropout rate inside the blocks") double dropout,
            @Help("How the generator upsamples") Decoder decoder,
            @Help("Numbers that tell the generator whose mask it draws; 0 as in the paper") int siteCode,
            @Help("Decay of the weights' moving average, which draws the release; 0 for none") double averaging,
            @Help("Synthetic pairs released at the end; 0 for one a mask") int samples) {

        public GeneratorSettings {
            requireRange("generator.width", width, 1, 256);
            requireRange("generator.blocks", blocks, 1, 32);
            requireShare("generator.dropout", dropout);
            requireRange("generator.siteCode", siteCode, 0, 64);
            requireShare("generator.averaging", averaging);
            requireRange("generator.samples", samples, 0, 10_000_000);
        }
    }

    /** Every site's discriminator. */
    public record DiscriminatorSettings(
            @Help("What a discriminator predicts") DiscriminatorKind kind,
            @Help("Feature maps of a discriminator's first convolution") int width,
            @Help("Strided convolutions of a PATCH discriminator") int layers,
            @Help("Learning rate of the discriminators; sites use at least 0.0001") double learningRate,
            @Help("Augments all images that discriminators see, against overfitting") boolean augmented) {

        public DiscriminatorSettings {
            requireRange("discriminator.width", width, 1, 256);
            requireRange("discriminator.layers", layers, 1, 8);
            requireRate("discriminator.learningRate", learningRate);
        }
    }

    /** The U-Net that learns from the release, and those that it is compared with. */
    public record SegmentationSettings(
            @Help("Optimiser steps of a U-Net") long steps,
            @Help("Pairs a step of a U-Net") int batchSize,
            @Help("Feature maps of a U-Net's top level") int width,
            @Help("Times that a U-Net halves the image") int depth,
            @Help("Learning rate of a U-Net") double learningRate,
            @Help("Augmentation: strong, standard, light, none, or as in rotate=15@0.2,gamma=0.25@0.5")
                    String augmentation) {

        public SegmentationSettings {
            requireRange("segmentation.steps", steps, 1, MAX_STEPS);
            requireRange("segmentation.batchSize", batchSize, 1, 4096);
            requireRange("segmentation.width", width, 1, 256);
            requireRange("segmentation.depth", depth, 1, 8);
            requireRate("segmentation.learningRate", learningRate);
            require(
                    augmentation.matches("[\\w=@.,+ -]{1,400}"),
                    "segmentation.augmentation is not a list of augmentations; choose strong, standard, light or none");
        }
    }

    /** What a setting means; the help text of its flag. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    public @interface Help {
        String value();
    }
}
