package org.asyndgan.discriminator.algorithm.outgoing;

import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.PatientMinimum;
import org.asyndgan.base.Seed;
import org.asyndgan.base.Sha256;
import org.asyndgan.discriminator.algorithm.secret.KeyedRandom;
import org.asyndgan.discriminator.algorithm.secret.SimulatedSecret;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.DraftGrid;
import org.asyndgan.imaging.image.FieldOfView;
import org.asyndgan.imaging.image.Frame;
import org.asyndgan.imaging.image.Grey;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.MirroredPatch;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.image.Unlabelled;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.PatientCount;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteManifest;
import org.asyndgan.protocol.SlicePosition;
import org.asyndgan.protocol.SyntheticBatch;

/**
 * The masks that a site shares, and which real sample each of them belongs to.
 *
 * <p>An id is a truncated SHA-256 hash of the site's secret and a counter. It reveals nothing about file, patient or
 * order without the secret, and it is stable across restarts.
 *
 * <p>Cases are padded to the run's square. With body masks, the padding is air like any other. Without them, the generator
 * could not tell it from the tissue in class 0 and would paint black frames, so images and masks are mirrored into it.
 *
 * <p>Immutable and thread-safe: every call decodes its samples into new arrays.
 */
public final class SharedMasks {

    private static final int ID_BYTES = 16;

    /** With a larger fraction of unknown pixels, any structure of a mask may be cut off. */
    private static final double MAX_UNKNOWN = 0.1;

    private final RunSettings run;
    private final boolean usesMixedBackground;
    private final boolean hasBodies;
    private final SiteId site;
    private final SiteDataset dataset;
    private final Map<String, View> views = new TreeMap<>();
    private final Function<String, TrainingSample> drafts;

    /** By the id of each volume whose order is shared. */
    private final Map<Long, DraftGrid> grids = new ConcurrentHashMap<>();

    private final Set<FieldOfView> commonSizes;
    private long[] pixels = {};
    private long packedBytes;
    private boolean isGreyInRgb;
    private List<PatientCount> patientCounts = List.of();

    /**
     * Assigns an id to each view of the training cases.
     *
     * @param dataset the data set, without augmentation, because each use of a mask chooses its own orientation
     * @param secret known to this site alone, at least 16 bytes
     * @param seed determines the positions of the views in larger images
     */
    public SharedMasks(SiteId site, SiteDataset dataset, byte[] secret, RunSettings run, Seed seed) {
        int viewsPerCase = run.image().views();
        this.run = run;
        // Otherwise the centre could subtract the answers of two runs, with and without the partly labelled
        // patients.
        this.usesMixedBackground =
                run.image().mixedBackground() && !PatientMinimum.isMetBy(dataset.patientsWithAllClasses());
        this.hasBodies = dataset.hasBodies();
        this.site = site;
        this.dataset = dataset;
        this.drafts = cached(this::readDraftSample);
        PatientCensus census = new PatientCensus(dataset);
        this.commonSizes = census.commonSizes();

        for (int caseIndex = 0; caseIndex < dataset.trainSize(); caseIndex++) {
            for (int view = 0; view < viewsPerCase; view++) {
                int number = caseIndex * viewsPerCase + view;
                int first = dataset.firstSlice(caseIndex);
                long window = seed.at((long) first * viewsPerCase + view).value();
                // Further views would show the centre the same volume again.
                Optional<SlicePosition> slice = run.geometry().asksForVolumes() && view == 0
                        ? Optional.of(position(caseIndex, secret))
                        : Optional.empty();
                String id = id("asyndgan mask", secret, number);
                views.put(id, new View(caseIndex, window, slice));
                SharedMask mask = shared(id);
                addToTotals(mask, seed.at("patch").at(number));
                if (slice.isPresent() || !run.geometry().asksForVolumes()) {
                    census.add(caseIndex, mask.labels(), mask.incomplete());
                }
            }
        }
        this.patientCounts = census.counts();
        this.isGreyInRgb = run.isRgb()
                && views.keySet().stream()
                        .allMatch(id -> Grey.isGrey(wholeSample(id).image(), 0));
    }

    private SharedMasks(SharedMasks masks) {
        this.run = masks.run;
        this.usesMixedBackground = masks.usesMixedBackground;
        this.hasBodies = masks.hasBodies;
        this.site = masks.site;
        this.dataset = masks.dataset;
        this.drafts = cached(this::readDraftSample);
        this.views.putAll(masks.views);
        this.commonSizes = masks.commonSizes;
        this.pixels = masks.pixels;
        this.packedBytes = masks.packedBytes;
        this.patientCounts = masks.patientCounts;
        this.isGreyInRgb = masks.isGreyInRgb;
    }

    /** Whether the run has colours, but none of the site's training images has any. */
    public boolean isGreyInRgb() {
        return isGreyInRgb;
    }

    private Crop whole() {
        return new Crop(0, 0, run.image().size());
    }

    /** Marks all pixels of a real sample as unknown that the GAN must not learn from. */
    public TrainingSample asTrainedOn(TrainingSample sample) {
        return new TrainingSample(sample.image(), sample.labels(), unknownToGan(sample.unlabelled(), sample.labels()));
    }

    /** A pixel that may show an unlabelled class would teach the generator to paint that class without its label. */
    private Unlabelled unknownToGan(Unlabelled unlabelled, LabelMap mask) {
        if (usesMixedBackground || unlabelled.hosts().isEmpty()) {
            return unlabelled;
        }
        return unlabelled.withHostsUnknown(run.classLayout().toLabels(mask));
    }

    private void addToTotals(SharedMask mask, Seed seed) {
        packedBytes += mask.packedBytes();
        var unknown = new Unlabelled(Map.of(), mask.unknown().orElse(null));
        int[] counts = Crop.classFirst(mask.labels(), unknown, run.geometry().patchSize(), seed.random())
                .of(mask.labels())
                .histogram();
        pixels = Arrays.copyOf(pixels, counts.length);
        for (int k = 0; k < counts.length; k++) {
            pixels[k] += counts[k];
        }
    }

    /** Returns the masks that a site shares. Crop positions are secret, so no run seed can single out an image. */
    public static SharedMasks of(RunSettings run, SiteDataset dataset, byte[] secret) {
        SiteId site = new SiteId(dataset.site());
        long seed = SimulatedSecret.matches(run, site, secret)
                ? run.seed()
                : new KeyedRandom(secret).at("windows", run.seed()).nextLong();
        Seed windows = new Seed(seed).at(dataset.site()).at("windows");
        return new SharedMasks(site, dataset, secret, run, windows);
    }

    private SlicePosition position(int image, byte[] secret) {
        int first = dataset.firstSlice(image);
        long volume = HexFormat.fromHexDigitsToLong(id("asyndgan volume", secret, first), 0, 2 * Long.BYTES);
        // All digits of a spacing could identify the scan.
        double spacing = BigDecimal.valueOf(dataset.sliceSpacing(image))
                .round(new MathContext(3))
                .doubleValue();
        return new SlicePosition(volume, dataset.sliceNumber(image), spacing);
    }

    /** Returns a copy that does not tell which slices form a volume. */
    public SharedMasks withoutSliceOrder() {
        SharedMasks copy = new SharedMasks(this);
        copy.views.replaceAll((id, view) -> new View(view.caseIndex(), view.seed(), Optional.empty()));
        return copy;
    }

    private static String id(String purpose, byte[] secret, int number) {
        MessageDigest digest = Sha256.newDigest();
        digest.update(purpose.getBytes(StandardCharsets.US_ASCII));
        digest.update(secret);
        digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
        return HexFormat.of().formatHex(digest.digest(), 0, ID_BYTES);
    }

    public int count() {
        return views.size();
    }

    /** Whether the masks have the body class, so that class 0 is the air around the patient. */
    public boolean hasBodies() {
        return hasBodies;
    }

    public SiteId site() {
        return site;
    }

    /** Overwrites the channels that the site lacks; see {@link SiteDataset#blanked}. */
    public FloatTensor blanked(FloatTensor images, float value) {
        return dataset.blanked(images, value);
    }

    /** Number of real training images. */
    public int images() {
        return dataset.trainSize();
    }

    public SiteManifest manifest(
            String session,
            Participation participation,
            CopyCheckStatus copyCheck,
            boolean hasDenoiser,
            int keptSteps) {
        return new SiteManifest(site, session, participation, images(), count(), copyCheck, hasDenoiser, keptSteps);
    }

    /** Returns a hexadecimal hash of the mask ids and all real samples. The hash never leaves the site. */
    public String fingerprint() {
        return id(dataset.fingerprint(), String.join("", ids()).getBytes(StandardCharsets.US_ASCII), count());
    }

    /** All masks, sorted by id, which is unrelated to file order. */
    public List<SharedMask> all() {
        List<String> ids = ids();
        return new LazyList<>(ids.size(), i -> shared(ids.get(i)));
    }

    private SharedMask shared(String id) {
        View view = views.get(id);
        LabelMap mask = mask(view, whole());
        Unlabelled unlabelled = unlabelled(view, whole());
        Optional<LabelMap> unknown = run.geometry().hasPatches()
                ? Optional.ofNullable(unknownToGan(unlabelled, mask).pixelsOrNull())
                : Optional.empty();
        return new SharedMask(
                site,
                id,
                mask,
                view.slice(),
                incompleteClasses(unlabelled, mask),
                unknown,
                dataset.fieldOfView(view.caseIndex()),
                commonSizes.contains(dataset.fieldOfView(view.caseIndex())),
                patientCounts,
                isGreyInRgb);
    }

    /** See {@link SiteDataset#smallestImageArea}. */
    public int smallestImageArea() {
        return dataset.smallestImageArea();
    }

    private Frame frame(View view) {
        return dataset.fieldOfView(view.caseIndex()).in(run.image().size());
    }

    /** A frame without padding mirrors nothing. */
    private MirroredPatch mirrored(View view, Crop patch) {
        int size = run.image().size();
        return new MirroredPatch(hasBodies ? new Frame(size, size, size) : frame(view), patch);
    }

    private LabelMap mask(View view, Crop patch) {
        MirroredPatch mirrored = mirrored(view, patch);
        return mirrored.of(dataset.mask(view.caseIndex(), view.seed(), mirrored.source()));
    }

    private Unlabelled unlabelled(View view, Crop patch) {
        MirroredPatch mirrored = mirrored(view, patch);
        return dataset.unlabelled(view.caseIndex(), view.seed(), mirrored.source())
                .transformed(mirrored::of);
    }

    private TrainingSample eightBitSample(View view, Crop patch) {
        MirroredPatch mirrored = mirrored(view, patch);
        return dataset.eightBitSample(view.caseIndex(), view.seed(), mirrored.source())
                .transformed(mirrored::of, mirrored::of);
    }

    private Set<Integer> incompleteClasses(Unlabelled unlabelled, LabelMap mask) {
        boolean isCut = unlabelled.unknownPixels() > MAX_UNKNOWN * mask.size();
        return IntStream.range(1, run.image().labels().size())
                .filter(k -> isCut || unlabelled.hosts().containsKey(k))
                .mapToObj(run.classLayout()::classOf)
                .collect(Collectors.toSet());
    }

    /** The total number of pixels in each of the K classes, over one random patch of each mask. */
    public long[] pixels() {
        return pixels.clone();
    }

    /** Fails with ADG-432 if the sum of all {@link SharedMask#packedBytes} exceeds the generator's budget. */
    public void requirePackedBytesAtMost(long budget) {
        if (packedBytes > budget) {
            throw new CodedException(
                    ErrorCode.RUN_UNSUITABLE,
                    "The site's compressed masks take " + (packedBytes >> 20)
                            + " MiB, but the generator accepts at most " + (budget >> 20)
                            + " MiB. Use fewer images, or a run with a larger --image-spacing, or with fewer image.views in its run file.");
        }
    }

    /** The sorted ids of all masks. */
    public List<String> ids() {
        return List.copyOf(views.keySet());
    }

    /** The mask ids of each training case, in data set order. */
    public List<List<String>> idsOfCases() {
        List<List<String>> ids = new ArrayList<>();
        for (int caseIndex = 0; caseIndex < dataset.trainSize(); caseIndex++) {
            ids.add(new ArrayList<>());
        }
        views.forEach((id, view) -> ids.get(view.caseIndex()).add(id));
        return ids;
    }

    public boolean contains(String mask) {
        return views.containsKey(mask);
    }

    /** Samples a patch of a mask, by the rule by which the centre samples those of the synthetic images. */
    public MaskUse randomUse(String mask, Dihedral flip, SplittableRandom random) {
        var use = new MaskUse(mask, flip.element());
        if (!run.geometry().hasPatches()) {
            return use;
        }
        View view = views.get(mask);
        LabelMap labels = mask(view, whole());
        Unlabelled unlabelled = unlabelled(view, whole());
        return use.withRandomPatch(run, labels, unknownToGan(unlabelled, labels), random);
    }

    /** Returns a mask's patch in the orientation in which it was used. */
    public LabelMap labels(MaskUse use) {
        View view = views.get(use.mask());
        return new Dihedral(use.flip()).of(mask(view, use.sourcePatch(run)));
    }

    /** Each synthetic image of a batch with the mask that it was generated from. Missing channels are blank. */
    public List<TrainingSample> samplesOf(SyntheticBatch batch) {
        return IntStream.range(0, batch.size())
                .mapToObj(row -> sampleOf(
                        dataset.blanked(batch.images().row(row), -1),
                        batch.masks().get(row)))
                .toList();
    }

    private TrainingSample sampleOf(FloatTensor synthetic, MaskUse use) {
        View view = views.get(use.mask());
        LabelMap labels = labels(use);
        Unlabelled unlabelled = unlabelled(view, use.sourcePatch(run)).transformed(new Dihedral(use.flip())::of);
        return new TrainingSample(synthetic, labels, unknownToGan(unlabelled, labels));
    }

    /** Returns the real sample of a mask's patch in the orientation used, with the image quantised to 8 bits like synthetic ones. */
    public TrainingSample sample(MaskUse use) {
        View view = views.get(use.mask());
        TrainingSample sample = eightBitSample(view, use.sourcePatch(run));
        Dihedral symmetry = new Dihedral(use.flip());
        return asTrainedOn(sample).transformed(symmetry::of, symmetry::of);
    }

    /** Returns the whole real sample of a mask as it was shared, with the image quantised to 8 bits. */
    public TrainingSample wholeSample(String mask) {
        View view = views.get(mask);
        return asTrainedOn(eightBitSample(view, whole()));
    }

    /** Returns the {@link #wholeSample} with black padding, like the samples of a data set. */
    public TrainingSample clearedSample(String mask) {
        Frame frame = frame(views.get(mask));
        return wholeSample(mask).transformed(frame::cleared, frame::cleared);
    }

    /** Returns the whole real sample of a mask at the draft's size, with the image quantised to 8 bits. */
    public TrainingSample draftSample(String mask) {
        return drafts.apply(mask);
    }

    /** Like {@link #draftSample}, but cropped at the centre, so that similar images give similar samples. */
    public TrainingSample centredDraftSample(String mask) {
        DraftGrid grid = draftGrid(new MaskUse(mask, 0));
        return asTrainedOn(dataset.centredSample(views.get(mask).caseIndex())).transformed(grid::of, grid::of);
    }

    /** See {@link SiteDataset#isCropped}. */
    public boolean isCropped() {
        return dataset.isCropped();
    }

    /** Returns a function that computes the small sample of each mask id only once, and quantises its image to 8 bits. */
    public Function<String, TrainingSample> cached(Function<String, TrainingSample> samples) {
        return new SampleCache(dataset.scratchFolder(), samples)::get;
    }

    private TrainingSample readDraftSample(String mask) {
        View view = views.get(mask);
        FloatTensor image = dataset.sample(view.caseIndex(), view.seed()).image();
        var use = new MaskUse(mask, 0);
        return draftSampleOf(use, draftGrid(use).of(image));
    }

    /** Each image of a draft batch, [B, C, N, N], with its whole mask at the draft's size. Missing channels are blank. */
    public List<TrainingSample> draftSamplesOf(List<MaskUse> uses, FloatTensor images) {
        return IntStream.range(0, uses.size())
                .mapToObj(row -> draftSampleOf(uses.get(row), images.row(row)))
                .toList();
    }

    private TrainingSample draftSampleOf(MaskUse use, FloatTensor image) {
        View view = views.get(use.mask());
        LabelMap mask = mask(view, whole());
        Unlabelled unknown = unknownToGan(unlabelled(view, whole()), mask);
        DraftGrid grid = draftGrid(use);
        return new TrainingSample(dataset.blanked(image, -1), grid.of(mask), unknown.transformed(grid::of));
    }

    /** Returns the conversion between a use's whole image and its draft, as the centre derives it from the masks. */
    public DraftGrid draftGrid(MaskUse use) {
        View view = views.get(use.mask());
        FieldOfView field = dataset.fieldOfView(view.caseIndex());
        return view.slice()
                .map(slice -> grids.computeIfAbsent(
                        slice.volume(), volume -> run.geometry().draftGrid(field, volumeOf(view))))
                .orElseGet(() -> run.geometry().draftGrid(field))
                .flipped(new Dihedral(use.flip()));
    }

    private List<LabelMap> volumeOf(View view) {
        int first = dataset.firstSlice(view.caseIndex());
        int depth = (int) IntStream.range(first, dataset.trainSize())
                .takeWhile(image -> dataset.firstSlice(image) == first)
                .count();
        return new LazyList<>(depth, z -> dataset.mask(first + z, view.seed(), whole()));
    }

    /** The place of a mask in its volume, if that is shared. */
    public Optional<SlicePosition> positionOf(String mask) {
        return views.get(mask).slice();
    }

    /** Returns a mask at the draft's size, by {@link DraftGrid#nearest}. */
    public LabelMap coarseMask(String mask) {
        View view = views.get(mask);
        return draftGrid(new MaskUse(mask, 0)).nearest(dataset.mask(view.caseIndex(), view.seed(), whole()));
    }

    /** Returns why a batch does not fit this shape and these masks, as a phrase that follows "the batch". */
    public Optional<String> faultOf(SyntheticBatch batch, int[] shape) {
        if (!Arrays.equals(batch.images().shape(), shape)) {
            return Optional.of("has images " + batch.images() + ", but the run's are " + Arrays.toString(shape));
        }
        if (!batch.images().isFinite()) {
            return Optional.of("has images that are not finite");
        }
        if (!batch.masks().stream().allMatch(use -> contains(use.mask()))) {
            return Optional.of("names a mask that this site has not shared");
        }
        if (!batch.masks().stream().allMatch(use -> use.fits(run))) {
            return Optional.of("has a patch that is not inside its mask");
        }
        return Optional.empty();
    }

    /** See {@link SiteDataset#imagesByPatient}. */
    public Collection<List<Integer>> imagesByPatient() {
        return dataset.imagesByPatient();
    }

    /** See {@link SiteDataset#patients}. */
    public List<String> patients() {
        return dataset.patients();
    }

    private record View(int caseIndex, long seed, Optional<SlicePosition> slice) {}
}
