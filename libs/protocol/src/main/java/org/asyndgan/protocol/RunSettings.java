package org.asyndgan.protocol;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.asyndgan.base.ChannelLimit;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.format.Migrations;
import org.asyndgan.base.format.StoredFormat;
import org.asyndgan.base.method.AdversarialLoss;
import org.asyndgan.base.method.DiscriminatorKind;
import org.asyndgan.base.method.GeneratorKind;
import org.asyndgan.base.method.GuidanceScope;
import org.asyndgan.imaging.image.Augmentation;
import org.asyndgan.imaging.image.ClassLayout;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.OutlineDetail;
import org.asyndgan.imaging.image.Resampling;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.profile.ClassProfile;
import org.asyndgan.imaging.profile.ClassProfileText;
import org.asyndgan.imaging.profile.RunProfile;
import org.asyndgan.imaging.scan.DatasetSettings;
import org.asyndgan.imaging.scan.DicomUnits;
import org.asyndgan.imaging.scan.Fit;
import org.asyndgan.imaging.scan.IntensityMapping;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.imaging.scan.ScanReading;
import org.asyndgan.imaging.volume.Plane;

/**
 * The run file: all settings shared by the parties of a run. The centre writes it once and all others read it.
 *
 * <p>It names no site and does not control what a site discloses. Settings are addressed by path, such as
 * {@code image.size}. Sites receive it over the network, so each constructor checks its ranges and throws
 * {@link IllegalArgumentException}.
 */
public record RunSettings(
        @Help("Format of the release that began the run. A new run always has the current one")
        int format,

        @Help("Name of the run") String name,

        @Help("Random seed; in a federation, it does not affect the sites' secrets")
        long seed,

        @Help("ASYNC applies gradients as they arrive; SYNC waits for a quorum of sites")
        FoldMode mode,

        @Help("Number of generator training steps, including those of the draft")
        long steps,

        @Help("Number of images in each batch for a site's discriminator")
        int batchSize,

        @Help("Learning rate of the generator") double learningRate,
        @Help("Adversarial loss function") AdversarialLoss loss,

        @Help("How sites are weighted: by number of images (IMAGES) or equally (EQUAL)")
        SiteWeighting weighting,

        @Help(
                "Number of sites that must be present for training to start and, in sync mode, for each step. 0 means all sites")
        int quorum,

        @Help(
                "Seconds to wait for a late site before going on without it. With 0, sync mode waits for ever, and async mode at least 30 seconds")
        double deadline,

        @Help(
                "A gradient is dropped if the generator has taken more than this many steps since it generated the batch. A higher limit also lets more batches be in flight, which helps on slow links but lowers the generator's learning rate. 0 chooses it from the number of sites")
        int maxStaleness,

        ImageSettings image,
        DraftSettings draft,
        GeneratorSettings generator,
        DiscriminatorSettings discriminator,
        SegmentationSettings segmentation) {

    /** The defaults, from the resource {@code defaults.json}. */
    public static final RunSettings DEFAULT = RunJson.defaults();

    /** The staleness limit is this multiple of the open batches, which leaves room for answers out of order. */
    public static final int STALENESS_PER_OPEN_BATCH = 3;

    /** The number of open batches up to which an async run's refiner is stable at its full learning rate. */
    public static final int STABLE_OPEN_BATCHES = 6;

    /** The limit of every step count. */
    public static final int MAX_STEPS = 1_000_000_000;

    /** The name of a class or region. */
    private static final String NAME = "[^\\p{C}\\v=]{1,60}";

    private static final int SAMPLES_PER_MASK = 4;

    /** The limit of the default data set, which keeps its generation to a few hours on one core. */
    public static final long MAX_DEFAULT_SAMPLES = 50_000;

    static final int DRAFT_SIZE_MULTIPLE = 16;
    private static final int STEPS_PER_DRAFT_STEP = 6;

    private static final int MAX_ELEMENTS_PER_BATCH = 1 << 26;

    public RunSettings {
        require(
                name.matches("[a-z0-9][a-z0-9-]{0,59}"),
                "'" + RunJson.printable(name) + "' is not a valid run name; use up to 60"
                        + " lower-case letters, digits and hyphens");
        requireRange("format", format, 1, StoredFormat.CURRENT);
        requireRange("steps", steps, 1, MAX_STEPS);
        require(
                draft.steps() < steps,
                "draft.steps " + draft.steps() + " leaves none of the " + steps
                        + " steps for the refiner; lower it or raise steps");
        requireRange("batchSize", batchSize, 1, 4096);
        requireRate("learningRate", learningRate);
        requireRange("quorum", quorum, 0, 10_000);
        requireRange("deadline", deadline, 0, 10_000_000);
        requireRange("maxStaleness", maxStaleness, 0, 10_000);
        require(
                (long) batchSize * image.channels().size() * image.size() * image.size() <= MAX_ELEMENTS_PER_BATCH,
                "A batch of " + batchSize + " images of size " + image.size()
                        + " is larger than the record limit of 64 MiB; lower batchSize or image.size");
    }

    /**
     * Parses a run file that a user has written for a new run. Missing settings take their default values.
     *
     * @throws IllegalArgumentException if the text is not a JSON object of at most 16,384 characters, or if
     *     {@link #with(Map)} rejects its values
     */
    public static RunSettings fromJson(String json) {
        return DEFAULT.with(valuesIn(json));
    }

    /**
     * Parses what {@link #toJson} wrote at another party or time, in this release or an earlier one. No setting takes its
     * current default, which the writer may not have used.
     *
     * @param source where the text is from, for messages
     * @throws IllegalArgumentException if the text is damaged
     * @throws org.asyndgan.base.CodedException ADG-512 if a newer release wrote it
     */
    public static RunSettings fromStoredJson(Object source, String json) {
        return RunJson.readStored(source, json);
    }

    /** Whether an earlier release has written this run file, so that a new run from it differs from that release's. */
    public static boolean isOfEarlierRelease(String json) {
        return Migrations.isEarlierRunFile("The run file", RunJson.parse(json));
    }

    /** Returns the unvalidated settings in a run file, by path. Its format is not among them, because a new run has the current one. */
    public static Map<String, Object> valuesIn(String json) {
        Map<String, Object> values = RunJson.parse(json);
        Migrations.unchanged("The run file", values, StoredFormat.FIELD);
        return values;
    }

    /**
     * The classes that {@code generator.organs} names; empty if the organs are to be found from the masks.
     *
     * @throws IllegalArgumentException if a value is not a label. The constructor cannot check this, because flags are
     *     applied before the data's labels are known
     */
    public Optional<Set<Integer>> organClasses() {
        Set<Integer> classes = new TreeSet<>();
        for (int value : generator.organs()) {
            int index = image.labels().indexOf(value);
            require(
                    value == 0 || index > 0,
                    "generator.organs has the value " + value + ", which is not among the labels " + image.labels()
                            + "; give the organs' label values, or 0 for none");
            if (index > 0) {
                classes.add(classLayout().classOf(index));
            }
        }
        return generator.organs().isEmpty() ? Optional.empty() : Optional.of(classes);
    }

    /** The run file as indented JSON, in the run's format; equal settings give equal text. */
    public String toJson() {
        return RunJson.write(this);
    }

    /** All settings by path, in file order. Enum values are given by name. */
    public Map<String, Object> values() {
        return RunJson.values(this);
    }

    /**
     * Returns the value that takes effect for a setting, which differs from the written one if that is derived or overruled.
     * It is empty for a 0 that stands for a number which the run file does not determine. A size that is only a maximum
     * is not reduced to the image's.
     */
    public Optional<Object> resolved(String path) {
        Object written = values().get(path);
        return switch (path) {
            case "draft.steps" -> Optional.of(draftSteps());
            case "draft.siteSteps" -> Optional.of(denoiserSteps());
            case "image.patch" -> Optional.of(Math.max(image.patch(), geometry().patchSize()));
            case "quorum",
                    "deadline",
                    "maxStaleness",
                    "image.spacing",
                    "image.loadSize",
                    "image.sourceSize",
                    "generator.samples",
                    "discriminator.totalWeight" ->
                Optional.of(written).filter(value -> ((Number) value).doubleValue() != 0);
            default -> Optional.of(written);
        };
    }

    /** A copy with one setting changed, as in {@code with("image.size", 32)}. */
    public RunSettings with(String path, Object value) {
        return with(Map.of(path, value));
    }

    /**
     * A copy with several settings changed at once.
     *
     * @param changes new values by path, either of the setting's type or as strings
     * @throws IllegalArgumentException if a path is unknown or a value is of the wrong type or out of range
     */
    public RunSettings with(Map<String, ?> changes) {
        return RunJson.change(this, changes);
    }

    public RunGeometry geometry() {
        return new RunGeometry(this);
    }

    /** The number of classes K in the generator's masks: the background, the body if enabled, and the labels. */
    public int classes() {
        return classLayout().classes();
    }

    /** How the K {@link #classes} relate to the label values. */
    public ClassLayout classLayout() {
        return new ClassLayout(image.labels().size(), image.body());
    }

    /** The number of image channels C. */
    public int channels() {
        return image.channels().size();
    }

    /** Whether the channels are the red, green and blue of a picture. */
    @JsonIgnore
    public boolean isRgb() {
        return Modality.names(image.modalities()).equals(Modality.RGB);
    }

    /** The label values with their names. The body is not among them. */
    public ClassTable classTable() {
        Map<Integer, String> names = new HashMap<>();
        for (int k = 0; k < image.classNames().size(); k++) {
            names.put(image.labels().get(k), image.classNames().get(k));
        }
        return new ClassTable(image.labels(), names);
    }

    /** What other data is compared with before it meets this run. */
    public RunProfile profile() {
        Map<Integer, ClassProfile> usual = ClassProfileText.parse(image.classProfiles());
        usual.keySet().retainAll(image.labels());
        return new RunProfile(
                classTable(), dataset(), image.sourcePixels(), usual, ClassProfileText.optional(image.classProfiles()));
    }

    /** The name of one of the K {@link #classes}. */
    public String className(int k) {
        return classLayout().isBody(k)
                ? "body"
                : classTable().name(classLayout().labelIndexOf(k));
    }

    /** The number of gradients that a site with this many training images is expected to send. */
    public long expectedGradients(int images) {
        double weight = weighting == SiteWeighting.EQUAL ? 1 : images;
        double share = mode == FoldMode.SYNC ? 1 : weight / Math.max(weight, discriminator.totalWeight());
        return (long) Math.ceil(share * (steps - draftSteps()));
    }

    /** Whether the trainer sends its U-Net to the sites. */
    public boolean hasRounds() {
        return segmentation.rounds() > 0;
    }

    /** The round in which the sites get the final model. */
    public int finalRound() {
        return segmentation.rounds() + 1;
    }

    /** The answers that one step folds if this many sites give them. An async step usually folds one. */
    public int answersPerStep(int sites) {
        return mode == FoldMode.SYNC ? sites : 1;
    }

    /** The number of first steps that train the draft network; 0 unless the generator is the refiner. */
    public long draftSteps() {
        if (generator.kind() != GeneratorKind.REFINER) {
            return 0;
        }
        return draft.steps() > 0 ? draft.steps() : Math.max(1, steps / STEPS_PER_DRAFT_STEP);
    }

    /** The maximum number of steps for which a site trains its denoiser; 0 in a run without a draft. */
    public long denoiserSteps() {
        return draft.siteSteps() > 0 && draftSteps() > 0 ? draft.siteSteps() : draftSteps();
    }

    /**
     * Returns the maximum age in steps at which a gradient is still folded, in a run that this many sites have joined.
     * An async run has about a third as many open batches: by default three per site for up to four sites, to hide
     * network delay, and one per site in large federations, to keep gradients fresh.
     */
    public int allowedStaleness(int sites) {
        return maxStaleness > 0 ? maxStaleness : Math.min(9 * sites, 3 * sites + 24);
    }

    /** The size of the synthetic data set, if the sites share this many masks. */
    public long samples(long masks) {
        if (generator.samples() > 0) {
            return generator.samples();
        }
        return Math.min(
                MAX_DEFAULT_SAMPLES, masks * (generator.kind() == GeneratorKind.TRANSPOSED ? 1 : SAMPLES_PER_MASK));
    }

    /** The settings for loading images and masks. Flips and rotations are added later, during training. */
    public DatasetSettings dataset() {
        return new DatasetSettings(
                image.size(),
                image.fit(),
                image.loadSize(),
                image.modalities(),
                image.spacing(),
                image.plane(),
                image.body(),
                image.outline(),
                image.bodyCrop(),
                image.mapping(),
                image.resampling(),
                image.dicomUnits());
    }

    /** Fails with ADG-432 if this release cannot continue the run's training. */
    public void requireResumable() {
        Migrations.obstacleToTraining(format).ifPresent(why -> {
            throw new CodedException(
                    ErrorCode.RUN_UNSUITABLE, "Run " + name + " is unfinished, but " + why + ". Start a new run.");
        });
    }

    private static void requireRange(String path, Number value, long min, long max) {
        require(
                value.doubleValue() >= (double) min && value.doubleValue() <= (double) max,
                path + " " + value + " is out of range; choose " + min + " to " + max);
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
            @Help(
                    "Width and height of the images in training, in pixels. An image that is not square is padded, and the padding is removed on export")
            int size,

            @Help(
                    "Side of the patches on which the generator is trained, in pixels. The kind TRANSPOSED is trained on whole images instead")
            int patch,

            @Help("Channel names, each with an optional normalisation: grey, R,G,B, T1,T2 or CT:-160..240")
            List<String> channels,

            @Help("How values with a unit, such as HU, and colours are mapped to the networks' range")
            IntensityMapping mapping,

            @Help("How images are resized; LINEAR blurs thin structures more than CUBIC")
            Resampling resampling,

            @Help("Whether the modality in a DICOM header counts, so that PET becomes SUV (DECLARED), or not (IGNORED)")
            DicomUnits dicomUnits,

            @Help("Pixel values in the label files, one per class, background first")
            List<Integer> labels,

            @Help("Names of the classes, in the order of the label values")
            List<String> classNames,

            @Help("Unions of label values that are also scored, such as core=1+3")
            List<String> regions,

            @Help(
                    "Mean and deviation of each class's size, place and intensity at the sites, with which a hospital's data and predicted masks are compared")
            List<String> classProfiles,

            @Help("Plane in which volumes are sliced; NONE for pictures")
            Plane plane,

            @Help(
                    "Size of one pixel in training: in mm for volumes, and in the original's pixels for pictures. With 0, image.fit decides")
            double spacing,

            @Help(
                    "Distance between the slices of synthetic volumes, in mm. If it is set, the sites share the order of their slices. With 0, the data set consists of unrelated slices")
            double sliceSpacing,

            @Help(
                    "Extent of the real volumes across their slices, in mm, with which the scans to segment are compared. 0 means unknown")
            double length,

            @Help(
                    "Gives the generator the outline of the body in each slice. The sites then share these outlines along with their labels")
            boolean body,

            @Help("Detail of those outlines. EXACT ones of a head show its face, so each site must allow them")
            OutlineDetail outline,

            @Help("In a run with outlines, the draft and the U-Net see only the box around the body")
            boolean bodyCrop,

            @Help(
                    "Also learns the background from cases in which it contains classes that the site did not label. This is needed if no site labels every class")
            boolean mixedBackground,

            @Help("Without a spacing, RESIZE scales whole pictures and CROP extracts patches")
            Fit fit,

            @Help("Length of the shorter side before cropping, in pixels; 0 keeps the original size")
            int loadSize,

            @Help(
                    "Typical size of the real pictures in pixels: their longer side with RESIZE, and their shorter side with CROP. 0 means unknown")
            int sourceSize,

            @Help("Flips and rotations applied to the training samples")
            Augmentation symmetry,

            @Help("Number of random crops per image") int views) {

        public ImageSettings {
            requireRange("image.size", size, 1, 2048);
            requireRange("The number of image.channels", channels.size(), 1, ChannelLimit.MAX);
            channels = channels.stream()
                    .map(text -> Modality.parse(text).toString())
                    .toList();
            long names = channels.stream()
                    .map(text -> Modality.parse(text).name().toLowerCase(Locale.ROOT))
                    .distinct()
                    .count();
            require(names == channels.size(), "image.channels repeats a name; list each channel once");
            labels = List.copyOf(labels);
            requireRange("The number of image.labels", labels.size(), 2, LabelMap.MAX_CLASSES - (body ? 1 : 0));
            labels.forEach(label -> requireRange("image.labels", label, 0, 0xFFFFFF));
            require(Set.copyOf(labels).size() == labels.size(), "image.labels repeats a value; list each value once");
            classNames = List.copyOf(classNames);
            require(
                    (classNames.isEmpty() || classNames.size() == labels.size())
                            && classNames.stream().allMatch(name -> name.matches(NAME)),
                    "image.classNames must be empty or have one name of up to 60 characters per label value");
            classProfiles = List.copyOf(classProfiles);
            ClassProfileText.parse(classProfiles);
            regions = List.copyOf(regions);
            for (String region : regions) {
                require(
                        region.matches(NAME + "=\\d{1,8}(\\+\\d{1,8}){0,127}") && labels.containsAll(valuesOf(region)),
                        "image.regions must join values of image.labels under a name, such as core=1+3");
            }
            require(spacing == 0 || (spacing >= 1e-4 && spacing <= 1000), "image.spacing must be 0, or 0.0001 to 1000");
            requireRange("image.patch", patch, 16, 2048);
            require(
                    sliceSpacing == 0 || SlicePosition.isSpacing(sliceSpacing),
                    "image.sliceSpacing must be 0, or 0.0001 to 1000");
            require(length >= 0 && length <= 1e8, "image.length must be 0 to 100000000");
            requireRange("image.loadSize", loadSize, 0, 8192);
            requireRange("image.sourceSize", sourceSize, 0, 65_536);
            requireRange("image.views", views, 1, 1024);
        }

        public List<Modality> modalities() {
            return channels.stream().map(Modality::parse).toList();
        }

        public ScanReading reading() {
            return new ScanReading(plane, dicomUnits);
        }

        /** The label values of each region, by name. */
        public Map<String, List<Integer>> regionValues() {
            Map<String, List<Integer>> values = new LinkedHashMap<>();
            regions.forEach(region -> values.put(region.substring(0, region.indexOf('=')), valuesOf(region)));
            return values;
        }

        private static List<Integer> valuesOf(String region) {
            return Stream.of(region.substring(region.indexOf('=') + 1).split("\\+"))
                    .map(Integer::valueOf)
                    .toList();
        }

        /** The side of one training pixel in pixels of the real pictures; 1 if that is unknown. Not for volumes. */
        public double sourcePixels() {
            int scaledSide = fit == Fit.RESIZE ? size : loadSize;
            return spacing > 0 ? spacing : sourceSize > 0 && scaledSide > 0 ? (double) sourceSize / scaledSide : 1;
        }
    }

    /** Settings of the sites' denoisers and of the centre's draft network, which have the same architecture. */
    public record DraftSettings(
            @Help("Maximum width and height of the draft in pixels, a multiple of 16")
            int size,

            @Help(
                    "SHA-256 checksum of the pre-trained weights from which the denoisers and the draft network start. Every party's build must have these weights")
            String pretrained,

            @Help(
                    "How many of the run's steps train the draft network; the rest train the refiner. 0 means a sixth of them")
            long steps,

            @Help(
                    "Lets the draft end early, but not before this step, if the guards have kept few of the denoisers' steps. With 0, it takes all its steps")
            long minSteps,

            @Help(
                    "Maximum number of steps for which each site trains each half of its denoiser. A site takes at most 50 per patient. 0 means as many as the draft has")
            long siteSteps,

            @Help(
                    "Skips the sites' check that their denoisers have learnt their styles. The data set may then be useless, so this is for trying out a set-up with few steps. Except in a local run, each site must allow it")
            boolean unchecked,

            @Help(
                    "Factor by which the centre strengthens what the sites' denoisers have learnt; 1 leaves their answers as they are")
            double guidance,

            @Help("Where it does so: at ALL_LEVELS of noise, or at high noise SPARING_LABELS")
            GuidanceScope guidanceScope,

            @Help("What neighbouring slices of a synthetic volume share: their coarse LAYOUT, or all PIXELS")
            CouplingKind coupling) {

        public DraftSettings {
            requireRange("draft.size", size, DRAFT_SIZE_MULTIPLE, 256);
            require(
                    size % DRAFT_SIZE_MULTIPLE == 0,
                    "draft.size " + size + " is not a multiple of 16; choose 64, for example");
            require(pretrained.matches("[0-9a-f]{64}"), "draft.pretrained must be a SHA-256 checksum in lower case");
            requireRange("draft.guidance", guidance, 1, GuidanceScope.MAX_STRENGTH);
            requireRange("draft.steps", steps, 0, MAX_STEPS);
            requireRange("draft.minSteps", minSteps, 0, MAX_STEPS);
            requireRange("draft.siteSteps", siteSteps, 0, MAX_STEPS);
        }
    }

    /** Settings of the central generator and the synthetic data set. */
    public record GeneratorSettings(
            @Help("Number of feature maps in the generator's first convolution")
            int width,

            @Help("Number of the refiner's layers, or of another generator's residual blocks")
            int blocks,

            @Help("Dropout rate in the generator's blocks") double dropout,

            @Help(
                    "Generator architecture: REFINER refines a draft, DIRECT needs none, and TRANSPOSED is the network of the paper")
            GeneratorKind kind,

            @Help("Gives the refiner the mask, so that it can restore classes that are too thin for the draft")
            boolean seesMask,

            @Help(
                    "Undoes the refiner's changes to each class's mean intensity and to a picture's colours, except with generator.seesMask")
            boolean textureOnly,

            @Help("Length of the site embedding given to the generator; 0 disables it, as in the paper")
            int siteCode,

            @Help("Decay of the weight average (EMA) used to generate the data set; 0 disables it")
            double averaging,

            @Help(
                    "Number of pictures or slices in the synthetic data set. 0 means four per real mask, or one with generator.kind TRANSPOSED, up to 50,000")
            int samples,

            @Help("Publish the patients' own masks in the data set, instead of new ones")
            boolean realMasks,

            @Help(
                    "Label values of the classes that new masks treat as organs; the others are lesions. By default they are found from the masks. 0 means that there are no organs")
            List<Integer> organs) {

        public GeneratorSettings {
            organs = List.copyOf(organs);
            requireRange("generator.width", width, 1, 256);
            requireRange("generator.blocks", blocks, 1, 32);
            requireShare("generator.dropout", dropout);
            requireRange("generator.siteCode", siteCode, 0, 64);
            requireShare("generator.averaging", averaging);
            requireRange("generator.samples", samples, 0, 10_000_000);
        }
    }

    /** Settings shared by all sites' discriminators. */
    public record DiscriminatorSettings(
            @Help("Discriminator architecture and output type")
            DiscriminatorKind kind,

            @Help("Number of feature maps in the discriminator's first convolution")
            int width,

            @Help("Number of strided convolutions in a PATCH discriminator")
            int layers,

            @Help("Learning rate of the discriminators; sites use at least 0.0001")
            double learningRate,

            @Help("Augment all discriminator inputs to reduce overfitting; sites insist on it for small images")
            boolean augmented,

            @Help(
                    "Training images of all sites, or the number of sites if they are weighted equally. From this a site knows its share of an async run, over which its learning rate decays. With 0 it expects to answer in every step")
            int totalWeight) {

        public DiscriminatorSettings {
            requireRange("discriminator.width", width, 1, 256);
            requireRange("discriminator.layers", layers, 1, 8);
            requireRange("discriminator.totalWeight", totalWeight, 0, 1_000_000_000);
            requireRate("discriminator.learningRate", learningRate);
        }
    }

    /** Settings of the U-Net trained on the synthetic data set, and of the baseline U-Nets. */
    public record SegmentationSettings(
            @Help("Number of U-Net training steps") long steps,

            @Help(
                    "Number of rounds in which the sites that agree fine-tune the U-Net. With 0 it is not sent to the sites at all, and no site scores the data set")
            int rounds,

            @Help("Number of samples per U-Net training step")
            int batchSize,

            @Help("Number of feature maps in the U-Net's top level")
            int width,

            @Help(
                    "Number of downsampling stages in the U-Net, after those that bring the image down to at most 96 pixels")
            int depth,

            @Help("Learning rate of the U-Net") double learningRate,

            @Help(
                    "Intensities that the U-Net sees: the exported ones, normalised by the rules of NNUNET, or those of the GENERATOR")
            UNetNormalization normalization,

            @Help("U-Net augmentation: strong, none, or a list like rotate=15@0.2,gamma=0.25@0.5")
            String augmentation) {

        public SegmentationSettings {
            requireRange("segmentation.steps", steps, 1, MAX_STEPS);
            requireRange("segmentation.rounds", rounds, 0, 100);
            requireRange("segmentation.batchSize", batchSize, 1, 4096);
            requireRange("segmentation.width", width, 1, 256);
            requireRange("segmentation.depth", depth, 1, 8);
            requireRate("segmentation.learningRate", learningRate);
            require(
                    augmentation.matches("[\\w=@.,+ -]{1,400}"),
                    "segmentation.augmentation is not a list of augmentations; choose strong or none");
        }
    }

    /** The help text of a setting, for its flag and docs/settings.md. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    public @interface Help {
        String value();
    }
}
