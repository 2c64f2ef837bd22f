package org.asyndgan.discriminator.algorithm.copycheck;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.dataset.Augmentation;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.Unlabelled;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SyntheticBatch;

/**
 * Detects synthetic images that copy one of the site's real training images.
 *
 * <p>Every synthetic image is compared with every real view by its {@link ImageSketch}, under the run's symmetries and
 * mirroring, and shifted by up to 3/64 of its side. The closest views, and the view that belongs to the image's own
 * mask, are then compared by correlating the detail that the mask does not explain ({@link ImageDetail}). Nothing is
 * sampled, so there is no gap that the centre could predict. A patch is compared with the same place in each real view,
 * after that view is flipped.
 *
 * <p>Thresholds are calibrated on r, the correlation that one in ten real images reaches with its nearest neighbour
 * among other patients. A single image is a {@linkplain Kind#COPY copy} at (1 + r) / 2, and at least 0.8 (0.9 for a
 * sparse view). An honest generator often reaches r, but it uses all masks equally often, so many for one mask indicate
 * {@linkplain Kind#CONVERGENCE converging queries}. See docs/privacy.md and docs/attacks.md for its limits.
 *
 * <p>For a draft batch, the denoiser's answers are compared with the whole real images at the draft's size. Only single
 * copies count there, because an honest centre sends the same mask once per noise level.
 *
 * <p>RGB images are compared in grey. Other channels are compared and calibrated one by one, because their mean would
 * dilute a copied channel. Nearly empty real images and channels, such as a missing modality, are left out.
 *
 * <p>An alarm depends on the real images without noise, so a site with differential privacy must not act on it.
 *
 * <p>Deterministic. Not thread-safe.
 */
public final class CopyCheck {

    /** Minimum threshold for a copy; one matching contour, such as that of a head, can reach 0.7 by chance. */
    private static final double MIN_COPY = 0.8;

    /** Views with less content, 4 % of the grid, are left out: their few pixels correlate by chance. */
    private static final int MIN_CONTENT = GreyGrid.SIDE * GreyGrid.SIDE / 25;

    /** Views with less content, such as the last slices of a head, need {@link #MIN_SPARSE_COPY}. */
    private static final int SPARSE_CONTENT = GreyGrid.SIDE * GreyGrid.SIDE / 10;

    /** Minimum threshold for a copy of a sparse view, which a plain blob can match up to 0.86. */
    private static final double MIN_SPARSE_COPY = 0.9;

    /** Minimum threshold for a converging query. */
    private static final double MIN_RESEMBLANCE = 0.5;

    /** Number of recent similar images for one mask that raises an alarm. Uniform mask use averages at most 2. */
    private static final int CONVERGING_IMAGES = 16;

    /** Real images with a higher correlation are duplicates, regardless of their patient ids. */
    private static final double DUPLICATE = 0.95;

    private static final int CALIBRATION_VIEWS = 64;
    private static final int UNNAMED_GROUPS = 8;
    private static final int CANDIDATES = 3;

    /** Another view is a candidate only if its similarity exceeds this fraction of that of the image's own view. */
    private static final double RIVAL = 0.8;

    /** Number of poses tried per candidate; sketches often confuse a nearly symmetric image with its mirror image. */
    private static final int POSES = 2;

    /** Views per channel whose detail, about 60 kB, is kept. That of the others, and of patches, is computed whenever it is needed. */
    static final int KEPT_DETAILS = 256;

    /** Shifts applied to the sketches along each axis. {@link ImageDetail} then searches the adjacent pixel offsets. */
    private static final List<Integer> SHIFTS = List.of(0, -GreyGrid.MAX_SHIFT, GreyGrid.MAX_SHIFT);

    private final RunSettings run;
    private final SharedMasks masks;
    private final List<Dihedral> symmetries;
    private final List<String> patients;
    private final List<Channel> channels;

    /** Built at the first draft batch, and shared with restarted checks. */
    private final AtomicReference<List<Channel>> draftChannels;

    /** Number of similar images per view. With n masks, the counts are halved after every n checked images. */
    private final Map<String, Integer> resemblances = new HashMap<>();

    private long images;
    private long alarms;
    private double closest;

    /** The copy threshold of the view in which {@link #closest} was found. */
    private double threshold;

    private CopyCheck(RunSettings run, SharedMasks masks, List<String> patients) {
        Augmentation symmetry = run.image().symmetry();
        this.symmetries = (symmetry == Augmentation.NONE ? Augmentation.MIRROR : symmetry).symmetries();
        this.masks = masks;
        this.run = run;
        this.patients = patients;
        this.channels = index(ComparedSize.ofPatches(run));
        this.draftChannels = new AtomicReference<>();
        this.threshold = lowestThreshold();
    }

    private CopyCheck(CopyCheck indexed) {
        this.symmetries = indexed.symmetries;
        this.masks = indexed.masks;
        this.run = indexed.run;
        this.patients = indexed.patients;
        this.channels = indexed.channels;
        this.draftChannels = indexed.draftChannels;
        this.threshold = lowestThreshold();
    }

    private double lowestThreshold() {
        return channels.stream().mapToDouble(Channel::copyThreshold).min().orElse(MIN_COPY);
    }

    private List<Channel> index(ComparedSize frame) {
        return viewsByChannel(frame).stream()
                .map(views -> calibrated(views.get(0).channel(), views))
                .toList();
    }

    private Collection<List<View>> viewsByChannel(ComparedSize frame) {
        int channelCount = run.isRgb() ? 1 : run.channels();
        Map<Integer, List<View>> views = new TreeMap<>();
        List<List<String>> ids = masks.idsOfCases();
        for (int image = 0; image < ids.size(); image++) {
            // Neighbouring files are often slices of one patient, so without patient ids group them in file order.
            String patient = patients.isEmpty()
                    ? Long.toString((long) image * UNNAMED_GROUPS / ids.size())
                    : patients.get(image);
            for (String id : ids.get(image)) {
                TrainingSample real = frame.isDraft() ? masks.draftSample(id) : masks.wholeSample(id);
                FloatTensor known = known(real);
                for (int channel = 0; channel < channelCount; channel++) {
                    GreyGrid grid = grid(known, channel);
                    if (hasContent(frame, grid)) {
                        float[] means =
                                GreyGrid.resampled(known, channel, run.isRgb() ? known.dim(0) : 1, frame.cells());
                        List<View> ofChannel = views.computeIfAbsent(channel, first -> new ArrayList<>());
                        RealPatch kept =
                                frame.isWhole() && ofChannel.size() < KEPT_DETAILS ? patch(real, channel) : null;
                        ofChannel.add(new View(
                                id, frame, channel, image, patient, new SketchMap(means, frame.cells()), kept));
                    }
                }
            }
        }
        return views.values();
    }

    /** Whether a whole view has enough content for one patch. */
    private static boolean hasContent(ComparedSize frame, GreyGrid whole) {
        return whole.content() * frame.patches() >= MIN_CONTENT;
    }

    private Channel calibrated(int index, List<View> views) {
        int count = Math.min(CALIBRATION_VIEWS, views.size());
        double[] nearest = IntStream.range(0, count)
                .mapToDouble(i -> nearestOtherPatient(views.get((int) ((long) i * views.size() / count)), views))
                .sorted()
                .toArray();
        double betweenPatients = nearest[(count - 1) * 9 / 10];
        return new Channel(
                index,
                views,
                Math.max(MIN_COPY, (1 + betweenPatients) / 2),
                Math.max(MIN_RESEMBLANCE, betweenPatients));
    }

    /**
     * Indexes the real images and derives the thresholds from them, in time and memory linear in the number of masks.
     *
     * @param patients the patient of each training image, in data set order; empty if the patients are unknown
     * @return empty if the mode is {@link Mode#OFF}
     */
    public static Optional<CopyCheck> of(Mode mode, RunSettings run, SharedMasks masks, List<String> patients) {
        return mode == Mode.OFF ? Optional.empty() : Optional.of(new CopyCheck(run, masks, patients));
    }

    /** Returns a check that shares this one's index and thresholds, but has seen no batch. */
    public CopyCheck restarted() {
        return new CopyCheck(this);
    }

    /** The highest correlation of a view with another patient's, excluding duplicates; 0 if there is none. */
    private double nearestOtherPatient(View view, List<View> views) {
        List<View> others = views.stream()
                .filter(other -> !other.patient().equals(view.patient()))
                .toList();
        MaskUse use = masks.randomUse(view.mask(), Dihedral.IDENTITY, new Seed(view.image()).random());
        return matches(
                        grey(known(real(view, view.frame().place(use, Dihedral.IDENTITY))), view.channel()),
                        view.frame(),
                        others,
                        use)
                .stream()
                .mapToDouble(Match::correlation)
                .filter(correlation -> correlation < DUPLICATE)
                .max()
                .orElse(0);
    }

    /**
     * Checks all images of a batch and counts them in the {@link #summary}.
     *
     * @param batch a batch that the discriminator accepts, or a draft batch with the denoised images
     * @return the alarm with the highest correlation, if there is any
     */
    public Optional<Alarm> check(SyntheticBatch batch) {
        Optional<Alarm> alarm = compare(batch);
        alarms += alarm.isPresent() ? 1 : 0;
        return alarm;
    }

    /** Checks a replayed batch, to rebuild the {@link State}. Returns whether the site may answer it. */
    public boolean passesAgain(SyntheticBatch batch) {
        return compare(batch).isEmpty();
    }

    private Optional<Alarm> compare(SyntheticBatch batch) {
        List<Alarm> raised = new ArrayList<>();
        ComparedSize frame = batch.isDraft() ? ComparedSize.ofDrafts(run) : ComparedSize.ofPatches(run);
        List<TrainingSample> samples =
                batch.isDraft() ? masks.draftSamplesOf(batch.masks(), batch.images()) : masks.samplesOf(batch);
        if (batch.isDraft() && draftChannels.get() == null) {
            draftChannels.set(index(frame));
        }
        for (int row = 0; row < batch.size(); row++) {
            MaskUse use = batch.masks().get(row);
            FloatTensor image = known(samples.get(row));
            for (Channel channel : batch.isDraft() ? draftChannels.get() : channels) {
                for (Match match : matches(grey(image, channel.index()), frame, channel.views(), use)) {
                    if (match.correlation() > closest) {
                        closest = match.correlation();
                        threshold = channel.copyThreshold(match);
                    }
                    judge(match, use.mask(), channel).ifPresent(raised::add);
                }
            }
            // Draft batches must not let the centre clear the counts.
            if (!batch.isDraft() && ++images % masks.count() == 0) {
                resemblances.replaceAll((id, count) -> count / 2);
                resemblances.values().removeIf(count -> count == 0);
            }
        }
        return raised.stream().max(Comparator.comparingDouble(Alarm::correlation));
    }

    private Optional<Alarm> judge(Match match, String mask, Channel channel) {
        double copyThreshold = channel.copyThreshold(match);
        int image = match.view().image();
        if (match.correlation() >= copyThreshold) {
            return Optional.of(new Alarm(Kind.COPY, image, match.correlation(), copyThreshold));
        }
        boolean resembles = match.view().mask().equals(mask) && match.correlation() >= channel.resemblanceThreshold();
        String view = mask + "/" + channel.index();
        if (resembles
                && !match.view().frame().isDraft()
                && resemblances.merge(view, 1, Integer::sum) >= CONVERGING_IMAGES) {
            resemblances.remove(view);
            return Optional.of(new Alarm(Kind.CONVERGENCE, image, match.correlation(), channel.resemblanceThreshold()));
        }
        return Optional.empty();
    }

    public State state() {
        return new State(images, Map.copyOf(resemblances));
    }

    public void restore(State state) {
        images = state.images();
        resemblances.clear();
        resemblances.putAll(state.resemblances());
    }

    /** Whether every channel is nearly empty in more than half of the views, as after a run has shrunk the images. Mirrored padding is no content. */
    public static boolean wouldSkipMostImages(RunSettings run, SharedMasks masks) {
        int[] covered = new int[run.isRgb() ? 1 : run.channels()];
        for (String id : masks.ids()) {
            FloatTensor image = known(masks.clearedSample(id));
            for (int channel = 0; channel < covered.length; channel++) {
                GreyGrid grid = GreyGrid.of(image, channel, run.isRgb() ? image.dim(0) : 1);
                covered[channel] += hasContent(ComparedSize.ofPatches(run), grid) ? 1 : 0;
                if (isEnough(covered[channel], masks)) {
                    return false;
                }
            }
        }
        return true;
    }

    private static boolean isEnough(int coveredViews, SharedMasks masks) {
        return 2 * coveredViews >= masks.count();
    }

    private boolean skipsMostImages() {
        return channels.stream().noneMatch(channel -> isEnough(channel.views().size(), masks));
    }

    public CopyCheckStatus status() {
        return alarms > 0 ? CopyCheckStatus.ALARM : skipsMostImages() ? CopyCheckStatus.OFF : CopyCheckStatus.NO_ALARM;
    }

    /** Returns the results of all checks that this instance has made so far. */
    public Summary summary() {
        return new Summary(images, alarms, closest, threshold);
    }

    /** Correlates an image with the view of its own mask and with the closest competing views. */
    private List<Match> matches(FloatTensor image, ComparedSize frame, List<View> among, MaskUse use) {
        String ownMask = use.mask();
        List<Orientation> orientations = orientations(image, frame, use);
        List<Candidate> candidates = among.stream()
                .map(view -> new Candidate(view, bestSimilarity(view, orientations)))
                .toList();
        Optional<Candidate> own = candidates.stream()
                .filter(candidate -> candidate.view().mask().equals(ownMask))
                .findAny();
        float ownSimilarity = own.map(Candidate::similarity).orElse(-1f);
        List<Candidate> rivals = new ArrayList<>();
        double needed = RIVAL * ownSimilarity;
        for (Candidate candidate : candidates) {
            if (candidate.similarity() > needed && !candidate.view().mask().equals(ownMask)) {
                rivals.add(candidate);
                rivals.sort(Comparator.comparingDouble(Candidate::similarity).reversed());
                if (rivals.size() > CANDIDATES) {
                    needed = rivals.remove(CANDIDATES).similarity();
                }
            }
        }
        return Stream.concat(own.stream(), rivals.stream())
                .map(candidate -> match(orientations, candidate.view()))
                .toList();
    }

    /** Undoes each of the run's symmetries, and the flip that the batch claims, which the centre is free to choose. */
    private List<Orientation> orientations(FloatTensor image, ComparedSize frame, MaskUse use) {
        return Stream.concat(symmetries.stream(), Stream.of(new Dihedral(use.flip()).inverse()))
                .distinct()
                .map(symmetry -> orientation(GreyGrid.of(symmetry.of(image), 0, 1), frame, frame.place(use, symmetry)))
                .toList();
    }

    private Orientation orientation(GreyGrid image, ComparedSize frame, Crop place) {
        int row = frame.nearestCell(place.top());
        int column = frame.nearestCell(place.left());
        GreyGrid onCells = image.moved(frame.shiftToCell(place.top()), frame.shiftToCell(place.left()));
        List<Shift> shifts = new ArrayList<>();
        for (int top : SHIFTS) {
            for (int left : SHIFTS) {
                shifts.add(new Shift(top, left, ImageSketch.of(onCells.shifted(top, left))));
            }
        }
        return new Orientation(image, place, row, column, shifts);
    }

    private static float bestSimilarity(View view, List<Orientation> orientations) {
        float highest = 0;
        for (Orientation orientation : orientations) {
            ImageSketch real = orientation.sketchOf(view);
            for (Shift shift : orientation.shifts()) {
                float similarity = real.similarity(shift.sketch());
                highest = similarity > highest ? similarity : highest;
            }
        }
        return highest;
    }

    private Match match(List<Orientation> orientations, View view) {
        List<Pose> poses = new ArrayList<>();
        for (Orientation orientation : orientations) {
            ImageSketch real = orientation.sketchOf(view);
            orientation
                    .shifts()
                    .forEach(shift -> poses.add(new Pose(orientation, shift, real.similarity(shift.sketch()))));
        }
        Map<Crop, List<GreyGrid>> byPlace = new LinkedHashMap<>();
        poses.stream()
                .sorted(Comparator.comparingDouble(Pose::similarity).reversed())
                .limit(POSES)
                .forEach(pose -> byPlace.computeIfAbsent(pose.orientation().place(), first -> new ArrayList<>())
                        .add(pose.image()));
        return byPlace.entrySet().stream()
                .map(entry -> patch(view, entry.getKey()).match(view, entry.getValue()))
                .max(Comparator.comparingDouble(Match::correlation))
                .orElseThrow();
    }

    private RealPatch patch(View view, Crop place) {
        if (view.keptOrNull() != null) {
            return view.keptOrNull();
        }
        return patch(real(view, place), view.channel());
    }

    private RealPatch patch(TrainingSample real, int channel) {
        FloatTensor image = known(real);
        return new RealPatch(
                new ImageDetail(real.withImage(image), channel, run.isRgb() ? image.dim(0) : 1),
                grid(image, channel).content());
    }

    private TrainingSample real(View view, Crop place) {
        return view.frame().isDraft()
                ? masks.draftSample(view.mask())
                : masks.sample(new MaskUse(view.mask(), 0, place.top(), place.left()));
    }

    /** D does not see unknown pixels, so noise there must not hide a copy. They get the others' mean, which adds no edge. */
    private static FloatTensor known(TrainingSample sample) {
        Unlabelled unlabelled = sample.unlabelled();
        if (unlabelled.pixelsOrNull() == null) {
            return sample.image();
        }
        int plane = sample.labels().size();
        int knownPixels = Math.max(1, plane - unlabelled.unknownPixels());
        float[] values = sample.image().toArray();
        for (int first = 0; first < values.length; first += plane) {
            double sum = 0;
            for (int p = 0; p < plane; p++) {
                sum += unlabelled.isUnknown(p) ? 0 : values[first + p];
            }
            float mean = (float) (sum / knownPixels);
            for (int p = 0; p < plane; p++) {
                values[first + p] = unlabelled.isUnknown(p) ? mean : values[first + p];
            }
        }
        return FloatTensor.adopt(values, sample.image().shape());
    }

    /** Returns [1, N, N]. It is flipped at this size, because resampling to the grid is not symmetric. */
    private FloatTensor grey(FloatTensor image, int channel) {
        int side = image.dim(1);
        return FloatTensor.adopt(
                GreyGrid.resampled(image, channel, run.isRgb() ? image.dim(0) : 1, side), 1, side, side);
    }

    private GreyGrid grid(FloatTensor image, int channel) {
        return GreyGrid.of(image, channel, run.isRgb() ? image.dim(0) : 1);
    }

    /** What a site does about an alarm. */
    public enum Mode {
        /** Refuses the batch and pauses until an operator resumes the site. */
        PAUSE,
        /** Disables the check. */
        OFF
    }

    /** Why an alarm was raised. */
    public enum Kind {
        /** One synthetic image is much closer to a real one than other patients are. */
        COPY,
        /** Many recent synthetic images have one patient's mask and resemble that patient's image. */
        CONVERGENCE
    }

    /**
     * A real image that is being copied. None of this may leave the site.
     *
     * @param image index among the site's training images
     * @param correlation the correlation of the detail that the mask does not explain, from {@code threshold} to 1
     */
    public record Alarm(Kind kind, int image, double correlation, double threshold) {}

    /**
     * The results of a check so far.
     *
     * @param images synthetic images checked, without those of draft batches
     * @param alarms batches that raised an alarm
     * @param closest highest correlation of a synthetic image with a real one, in [0, 1]
     * @param threshold correlation at or above which an image counts as a copy of the closest view; others may differ
     */
    public record Summary(long images, long alarms, double closest, double threshold) {}

    /**
     * The counts behind {@link Kind#CONVERGENCE}. Snapshots hold them, so that a reconnection does not reset them.
     *
     * @param resemblances recent similar images, by mask and channel
     */
    public record State(long images, Map<String, Integer> resemblances) {
        public static final State INITIAL = new State(0, Map.of());
    }

    /** One channel of the real image of a shared mask. An uncropped image has a single view. */
    private record View(
            String mask,
            ComparedSize frame,
            int channel,
            int image,
            String patient,
            SketchMap sketches,
            RealPatch keptOrNull) {}

    /** The part of a view that an image is compared with. */
    private record RealPatch(ImageDetail detail, int content) {

        Match match(View view, List<GreyGrid> poses) {
            return new Match(view, content < MIN_CONTENT ? 0 : detail.correlation(poses), content < SPARSE_CONTENT);
        }
    }

    /** The views of one channel that are not nearly empty, and the thresholds calibrated on them. */
    private record Channel(int index, List<View> views, double copyThreshold, double resemblanceThreshold) {
        double copyThreshold(Match match) {
            return match.isSparse() ? Math.max(copyThreshold, MIN_SPARSE_COPY) : copyThreshold;
        }
    }

    /** A flipped or rotated synthetic image, its place in the real views, and the cell nearest to that place. */
    private record Orientation(GreyGrid image, Crop place, int row, int column, List<Shift> shifts) {
        ImageSketch sketchOf(View view) {
            return view.sketches().at(row, column);
        }
    }

    private record Shift(int top, int left, ImageSketch sketch) {}

    private record Pose(Orientation orientation, Shift shift, float similarity) {
        GreyGrid image() {
            return orientation.image().moved(shift.top(), shift.left());
        }
    }

    private record Candidate(View view, float similarity) {}

    private record Match(View view, double correlation, boolean isSparse) {}
}
