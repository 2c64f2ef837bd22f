package org.asyndgan.imaging.prepared;

import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Seed;
import org.asyndgan.base.Sha256;
import org.asyndgan.imaging.image.BodyCoverage;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.FieldOfView;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.image.Unlabelled;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.scan.DatasetSettings;

/**
 * One site's real cases at the run's scale, not yet cropped. Every annotated slice of a volume is one image.
 *
 * <p>Images have 16 bits per value, and are on the heap or in a {@link CaseCache}, as their {@link Preparation} chose.
 * Immutable and thread-safe. A sample depends only on its index and seed.
 */
public final class SiteDataset {

    private final String site;
    private final DatasetSettings settings;
    private final Set<Integer> missingChannels;
    private final BodyCoverage bodyCoverage;
    private final Map<Split, List<WorkingCase>> cases = new EnumMap<>(Split.class);
    private final List<WorkingCase> train;

    SiteDataset(
            String site,
            DatasetSettings settings,
            Set<Integer> missingChannels,
            BodyCoverage bodyCoverage,
            Function<Split, List<WorkingCase>> of) {
        this.site = site;
        this.settings = settings;
        this.bodyCoverage = bodyCoverage;
        this.missingChannels = Set.copyOf(missingChannels);
        EnumSet.allOf(Split.class).forEach(split -> cases.put(split, List.copyOf(of.apply(split))));
        this.train = cases.get(Split.TRAIN);
    }

    /**
     * Creates a data set from in-memory samples, for example in a simulation.
     *
     * @param train samples that match the channels and image size
     */
    public static SiteDataset of(String name, DatasetSettings settings, List<TrainingSample> train) {
        int[] shape = {settings.channels().size(), settings.imageSize(), settings.imageSize()};
        for (TrainingSample sample : train) {
            if (!Arrays.equals(sample.image().shape(), shape)) {
                throw new IllegalArgumentException("A sample of " + sample.image() + " does not match site " + name
                        + ", whose images are " + Arrays.toString(shape));
            }
        }
        List<WorkingCase> cases = train.stream()
                .map(sample -> WorkingCase.of(sample, WorkingCase.Source.NONE))
                .toList();
        return new SiteDataset(
                name, settings, Set.of(), BodyCoverage.NONE, split -> split == Split.TRAIN ? cases : List.of());
    }

    /** Returns the same images with an empty body class in their masks, if the run has that class. */
    public SiteDataset withoutBody() {
        return settings.body() ? relabelled(mask -> BodyMask.withheld(BodyMask.removed(mask))) : this;
    }

    /** Returns the same images with masks that have no body class at all. */
    public SiteDataset withOnlyLabels() {
        return settings.body() ? relabelled(BodyMask::removed) : this;
    }

    /** Adds an empty body class to images that were loaded without that class. Cheaper than {@link #withoutBody}. */
    public SiteDataset withEmptyBody() {
        return relabelled(BodyMask::withheld);
    }

    private SiteDataset relabelled(UnaryOperator<LabelMap> change) {
        return new SiteDataset(
                site,
                settings,
                missingChannels,
                BodyCoverage.NONE,
                split -> cases.get(split).stream()
                        .map(working -> working.relabelled(change))
                        .toList());
    }

    /** How well the body masks cover the training images. */
    public BodyCoverage bodyCoverage() {
        return bodyCoverage;
    }

    public String site() {
        return site;
    }

    /** A private folder for temporary files with real images; empty if the images are on the heap. */
    public Optional<Path> scratchFolder() {
        return train.stream().findFirst().flatMap(image -> image.storage().folder());
    }

    /** The number of training images. */
    public int trainSize() {
        return train.size();
    }

    /** The patient id of each training image; empty unless every image has one. They never leave the site. */
    public List<String> patients() {
        List<String> patients = train.stream().map(WorkingCase::patient).toList();
        return patients.contains("") ? List.of() : patients;
    }

    /**
     * The training images by patient, as indices. If some have an id, all those that belong
     * to no id count as one patient. Each in-memory sample counts as one.
     */
    public Collection<List<Integer>> imagesByPatient() {
        Set<String> withIds = train.stream()
                .filter(image -> !image.patient().isEmpty())
                .map(image -> image.source().group())
                .collect(Collectors.toSet());
        Map<String, List<Integer>> images = new LinkedHashMap<>();
        for (int i = 0; i < train.size(); i++) {
            String group = train.get(i).source().group();
            String patient = withIds.isEmpty() || withIds.contains(group) ? group : "";
            images.computeIfAbsent(group.isEmpty() ? Integer.toString(i) : patient, first -> new ArrayList<>())
                    .add(i);
        }
        return images.values();
    }

    /** The training images by volume, as indices in the order of their slices. A picture is a volume of one slice. */
    public Collection<List<Integer>> imagesByVolume() {
        Map<Integer, List<Integer>> images = new LinkedHashMap<>();
        for (int i = 0; i < train.size(); i++) {
            images.computeIfAbsent(firstSlice(i), first -> new ArrayList<>()).add(i);
        }
        return images.values();
    }

    /** The name of each training image, with the slice number for volumes. They never leave the site. */
    public List<String> names() {
        return train.stream().map(WorkingCase::name).toList();
    }

    /** The names of the run's channels that the training cases lack. */
    public List<String> missingChannels() {
        return missingChannels.stream()
                .sorted()
                .map(c -> settings.channels().get(c).name())
                .toList();
    }

    /**
     * Overwrites the channels that the site lacks.
     *
     * @param images [C, H, W] or [B, C, H, W]
     * @param value -1 for an image, as in the real ones; 0 for a gradient
     */
    public FloatTensor blanked(FloatTensor images, float value) {
        if (missingChannels.isEmpty()) {
            return images;
        }
        int plane = images.dim(images.rank() - 2) * images.dim(images.rank() - 1);
        float[] values = images.toArray();
        for (int map = 0; map < values.length / plane; map++) {
            if (missingChannels.contains(map % settings.channels().size())) {
                Arrays.fill(values, map * plane, (map + 1) * plane, value);
            }
        }
        return FloatTensor.adopt(values, images.shape());
    }

    /** Whether both data sets read the same training images from the same entries of a {@link CaseCache}. */
    public boolean hasSameImagesAs(SiteDataset other) {
        return train.equals(other.train);
    }

    /**
     * Returns a training sample with a seeded random crop.
     *
     * @param index 0 … {@link #trainSize()} - 1
     * @return image [C, N, N] in [-1, 1] and its labels
     */
    public TrainingSample sample(int index, long seed) {
        return train.get(index).sample(window(index, seed));
    }

    /** Returns the central crop of a training image. */
    public TrainingSample centredSample(int index) {
        return train.get(index).sample(centre(train.get(index)));
    }

    /** Returns a patch of {@link #sample(int, long)} in eight bits, without decoding the rest. */
    public TrainingSample eightBitSample(int index, long seed, Crop patch) {
        return train.get(index).eightBitSample(window(index, seed).then(patch));
    }

    /** The index of the first slice of a training image's volume. With equal seeds, all its slices get the same crop. */
    public int firstSlice(int index) {
        return index - train.get(index).source().rank();
    }

    /** The number of a training image among all slices of its volume, annotated or not. */
    public int sliceNumber(int index) {
        return train.get(index).source().slice();
    }

    /** What the annotation of a patch leaves open; see {@link #mask(int, long, Crop)}. */
    public Unlabelled unlabelled(int index, long seed, Crop patch) {
        return train.get(index).unlabelled(window(index, seed).then(patch));
    }

    /** The number of training patients with an image in which no class is unlabelled. */
    public long patientsWithAllClasses() {
        return imagesByPatient().stream()
                .filter(images -> images.stream()
                        .anyMatch(i -> train.get(i).layout().gaps().hosts().isEmpty()))
                .count();
    }

    /** Whether a training case has unlabelled classes, pixels or slices. */
    public boolean hasPartialLabels() {
        return train.stream()
                .anyMatch(image -> !image.layout().gaps().hosts().isEmpty()
                        || image.layout().gaps().pixels() > 0
                        || image.source().rank() < image.source().slice());
    }

    /** Whether a training image is larger than its samples, which then depend on their seed. */
    public boolean isCropped() {
        return train.stream().anyMatch(image -> Math.max(image.height(), image.width()) > settings.imageSize());
    }

    /** The area of the smallest training {@link #sample}, in pixels. Neither padding nor enlargement adds to it. */
    public int smallestImageArea() {
        return train.stream().mapToInt(image -> image.layout().area()).min().orElse(0);
    }

    /** The part of each {@link #sample} of a training image that is not padding. */
    public FieldOfView fieldOfView(int index) {
        return train.get(index).layout().view();
    }

    /** Whether the masks have a body class that is not withheld. */
    public boolean hasBodies() {
        return settings.body()
                && train.stream().allMatch(image -> image.classes().at(BodyMask.BODY) == BodyMask.BODY);
    }

    /** The distance between the slices of a training image's volume, in mm. */
    public double sliceSpacing(int index) {
        return train.get(index).source().sliceSpacing();
    }

    /** The masks of a split's cases, cropped at the centre: volumes at this slice spacing in mm, or single slices if 0. */
    public List<CaseMask> caseMasks(Split split, double sliceSpacing) {
        return grouped(split, sliceSpacing).stream()
                .map(slices -> CaseMask.generate(
                                slices.size(), z -> slices.get(z).labels(centre(slices.get(z))))
                        .within(slices.get(0).layout().view()))
                .toList();
    }

    /** The patient of each of the {@link #caseMasks}. */
    public List<String> casePatients(Split split, double sliceSpacing) {
        return grouped(split, sliceSpacing).stream()
                .map(slices -> slices.get(0).source().group())
                .toList();
    }

    private List<List<WorkingCase>> grouped(Split split, double sliceSpacing) {
        List<List<WorkingCase>> groups = new ArrayList<>();
        for (WorkingCase image : cases.get(split)) {
            if (image.source().rank() == 0 || sliceSpacing == 0) {
                groups.add(new ArrayList<>());
            }
            groups.getLast().add(image);
        }
        groups.replaceAll(slices -> Resize.slices(
                Resize.withoutGaps(slices.stream()
                        .collect(Collectors.toMap(one -> one.source().slice(), one -> one))),
                slices.get(0).source().sliceSpacing(),
                sliceSpacing));
        return groups;
    }

    private Crop centre(WorkingCase image) {
        return Crop.centred(image.height(), image.width(), settings.imageSize());
    }

    /** Returns a patch of the labels of {@link #sample}, without decoding the rest. */
    public LabelMap mask(int index, long seed, Crop patch) {
        return train.get(index).labels(window(index, seed).then(patch));
    }

    /** Tiles that cover the test images. For privacy audits; scores use the original files. */
    public List<TrainingSample> testSamples() {
        return tiles(cases.get(Split.TEST));
    }

    /** Tiles that cover the validation images. */
    public List<TrainingSample> validationSamples() {
        return tiles(cases.get(Split.VALIDATION));
    }

    private List<TrainingSample> tiles(List<WorkingCase> whole) {
        List<Supplier<TrainingSample>> tiles = new ArrayList<>();
        for (WorkingCase image : whole) {
            for (Crop tile : Crop.grid(image.height(), image.width(), settings.imageSize())) {
                tiles.add(() -> image.sample(tile));
            }
        }
        return new LazyList<>(tiles.size(), i -> tiles.get(i).get());
    }

    private Crop window(int index, long seed) {
        WorkingCase image = train.get(index);
        SplittableRandom random = new SplittableRandom(mixed(seed + mixed(firstSlice(index) + 1L)));
        return Crop.random(image.height(), image.width(), settings.imageSize(), random);
    }

    /** Mixes the bits of a seed, so that consecutive seeds give uncorrelated results. */
    private static long mixed(long bits) {
        return Seed.mix(bits * 0x9E3779B97F4A7C15L);
    }

    /** Hexadecimal SHA-256 of all training samples at working size; it never leaves the site. */
    public String fingerprint() {
        MessageDigest digest = Sha256.newDigest();
        train.forEach(working -> working.addTo(digest));
        return HexFormat.of().formatHex(digest.digest());
    }
}
