package org.asyndgan.imaging.dataset;

import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.asyndgan.base.Seed;
import org.asyndgan.base.Sha256;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.LabelMap;

/**
 * One site's real cases in memory, at working size: resized but not yet cropped.
 *
 * <p>Images have 16 bits per value. Immutable and thread-safe. A sample depends only on its index and seed.
 */
public final class SiteDataset {

    private final String site;
    private final ClassTable classes;
    private final DatasetSettings settings;
    private final List<WorkingCase> train;
    private final List<WorkingCase> validation;
    private final List<WorkingCase> test;

    private SiteDataset(
            String site,
            ClassTable classes,
            DatasetSettings settings,
            List<WorkingCase> train,
            List<WorkingCase> validation,
            List<WorkingCase> test) {
        this.site = site;
        this.classes = classes;
        this.settings = settings;
        this.train = train;
        this.validation = validation;
        this.test = test;
    }

    /**
     * Reads every case of a site.
     *
     * @param classes the class table that all sites of the run share
     * @param settings {@link DatasetSettings#AUTO_CHANNELS} is resolved from this site's images only
     * @throws DatasetException ADG-205 to 207, 209, 210 or 215 to 217 if a file is invalid
     */
    public static SiteDataset load(SiteFolder folder, ClassTable classes, DatasetSettings settings) {
        return load(folder, classes, settings, loaded -> {});
    }

    /** Reads every case of a site, and passes each to an observer before it is resized. */
    public static SiteDataset load(
            SiteFolder folder, ClassTable classes, DatasetSettings settings, Consumer<LoadedCase> observer) {
        DatasetSettings resolved = settings.channels() == DatasetSettings.AUTO_CHANNELS
                ? settings.withChannels(channels(folder))
                : settings;
        LabelReader reading = LabelReader.of(folder);
        Map<Split, List<WorkingCase>> cases = new EnumMap<>(Split.class);
        for (CaseFiles file : folder.cases()) {
            // Only one case at a time is in memory at native resolution.
            LoadedCase loaded = LoadedCase.read(file, reading);
            observer.accept(loaded);
            cases.computeIfAbsent(file.split(), split -> new ArrayList<>())
                    .add(WorkingCase.of(loaded, classes, resolved));
        }
        return new SiteDataset(
                folder.name(),
                classes,
                resolved,
                List.copyOf(cases.getOrDefault(Split.TRAIN, List.of())),
                List.copyOf(cases.getOrDefault(Split.VALIDATION, List.of())),
                List.copyOf(cases.getOrDefault(Split.TEST, List.of())));
    }

    /**
     * Creates a data set from in-memory samples, for example in a simulation.
     *
     * @param settings the settings, with an explicit number of channels
     * @param train samples that match the classes, channels and image size
     */
    public static SiteDataset of(
            String name, ClassTable classes, DatasetSettings settings, List<TrainingSample> train) {
        for (TrainingSample sample : train) {
            boolean fits = sample.image().dim(0) == settings.channels()
                    && sample.labels().classes() == classes.classes()
                    && sample.labels().height() == settings.imageSize()
                    && sample.labels().width() == settings.imageSize();
            if (!fits) {
                throw new IllegalArgumentException("A sample of " + sample.image() + " and " + sample.labels()
                        + " does not match site " + name + ", whose images have " + settings.channels() + " channels, "
                        + settings.imageSize() + " pixels per side and " + classes.classes() + " classes");
            }
        }
        return new SiteDataset(
                name,
                classes,
                settings,
                train.stream()
                        .map(sample -> new WorkingCase(sample.image(), sample.labels()))
                        .toList(),
                List.of(),
                List.of());
    }

    /**
     * Pools several sites into one, as the centralised baseline of an experiment.
     *
     * @param sites one or more sites, all with the same class table and settings
     */
    public static SiteDataset pooled(String name, List<SiteDataset> sites) {
        SiteDataset first = sites.get(0);
        List<WorkingCase> train = new ArrayList<>();
        List<WorkingCase> validation = new ArrayList<>();
        List<WorkingCase> test = new ArrayList<>();
        for (SiteDataset site : sites) {
            if (!site.classes.equals(first.classes) || !site.settings.equals(first.settings)) {
                throw new IllegalArgumentException("Sites " + first.site + " and " + site.site
                        + " differ in classes or settings; load all with the same before pooling them");
            }
            train.addAll(site.train);
            validation.addAll(site.validation);
            test.addAll(site.test);
        }
        return new SiteDataset(
                name, first.classes, first.settings, List.copyOf(train), List.copyOf(validation), List.copyOf(test));
    }

    /** Returns 3 if any image is in colour, else 1. Decodes RGB files, since equal channels count as grey. */
    private static int channels(SiteFolder folder) {
        boolean isColoured = folder.cases().stream()
                .map(CaseFiles::image)
                .anyMatch(image -> ImageFile.header(image).colours() == 3
                        && ImageFile.read(image).shown().channels() == 3);
        return isColoured ? 3 : 1;
    }

    public String site() {
        return site;
    }

    public ClassTable classes() {
        return classes;
    }

    /** The settings, with the number of channels resolved. */
    public DatasetSettings settings() {
        return settings;
    }

    public int trainSize() {
        return train.size();
    }

    /** The number of test images; with {@link Fit#CROP} each yields several {@link #testSamples()}. */
    public int testSize() {
        return test.size();
    }

    /**
     * Returns a training sample with a seeded random crop and symmetry.
     *
     * @param index 0 … {@link #trainSize()} - 1
     * @return image [C, N, N] in [-1, 1] and its labels
     */
    public TrainingSample sample(int index, long seed) {
        WorkingCase working = train.get(index);
        View view = view(working, index, seed);
        return new TrainingSample(
                view.symmetry.of(working.image(view.window)), view.symmetry.of(view.window.of(working.labels())));
    }

    /** Returns only the labels of {@link #sample}, for the same index and seed. */
    public LabelMap mask(int index, long seed) {
        WorkingCase working = train.get(index);
        View view = view(working, index, seed);
        return view.symmetry.of(view.window.of(working.labels()));
    }

    /** The test samples, not augmented: centre crops with {@link Fit#RESIZE}, tiles with {@link Fit#CROP}. */
    public List<TrainingSample> testSamples() {
        return cut(test);
    }

    /** The validation samples, cropped like {@link #testSamples()}. */
    public List<TrainingSample> validationSamples() {
        return cut(validation);
    }

    private List<TrainingSample> cut(List<WorkingCase> whole) {
        List<TrainingSample> samples = new ArrayList<>();
        for (WorkingCase working : whole) {
            for (Crop window : windows(working)) {
                samples.add(new TrainingSample(working.image(window), window.of(working.labels())));
            }
        }
        return List.copyOf(samples);
    }

    private List<Crop> windows(WorkingCase working) {
        int height = working.labels().height();
        int width = working.labels().width();
        return settings.fit() == Fit.RESIZE
                ? List.of(Crop.centre(height, width, settings.imageSize()))
                : Crop.grid(height, width, settings.imageSize());
    }

    private View view(WorkingCase working, int index, long seed) {
        SplittableRandom random = new SplittableRandom(mixed(seed + mixed(index + 1L)));
        Crop window = Crop.random(working.labels().height(), working.labels().width(), settings.imageSize(), random);
        return new View(window, settings.augmentation().sample(random));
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

    @Override
    public String toString() {
        return "site " + site + ": " + train.size() + " training and " + test.size() + " test cases";
    }

    private record View(Crop window, Dihedral symmetry) {}
}
