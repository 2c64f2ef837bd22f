package org.asyndgan.discriminator.algorithm.copycheck;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Parallel;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.image.Augmentation;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.OutlineDetail;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.image.Unlabelled;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunSettings;

/**
 * Finds the real images of a site that are closest to a given image.
 *
 * <p>The image is compared with every real view by its {@link ImageSketch}, under the run's symmetries and mirroring,
 * and shifted by up to 3/64 of its side. The closest views, and the view that belongs to the image's own mask, are then
 * compared by correlating the detail that the mask does not explain ({@link ImageDetail}). Nothing is sampled, so there
 * is no gap that the centre could predict. A patch is compared with the same place in each real view.
 *
 * <p>RGB images are compared in grey. Other channels are compared one by one, because their mean would dilute a copied
 * channel. Nearly empty real images and channels, such as a missing modality, are left out.
 *
 * <p>Thread-safe. Its memory, and the time of a search, are linear in the number of masks.
 */
final class ImageIndex {

    /** Views with less content, 4 % of the grid, are left out: their few pixels correlate by chance. */
    private static final int MIN_CONTENT = GreyGrid.SIDE * GreyGrid.SIDE / 25;

    private static final int CANDIDATES = 3;

    /** The images share an edge if more than a quarter of 32 pairs of strangers reach this correlation. */
    private static final double SHARED_EDGE = 0.5;

    private static final int SHARED_EDGE_PARTS = 4;
    private static final int SAMPLED_PAIRS = 32;

    /** Another view is a candidate only if its similarity exceeds this fraction of that of the image's own view. */
    private static final double RIVAL = 0.8;

    /** Number of poses tried per candidate; sketches often confuse a nearly symmetric image with its mirror image. */
    private static final int POSES = 2;

    /** Whole views whose detail, about 90 kB, is kept. That of the others, and of patches, is computed whenever it is needed. */
    static final int KEPT_DETAILS = 512;

    /** Shifts applied to the sketches along each axis. {@link ImageAligner} then finds the rest of the shift. */
    private static final List<Integer> SHIFTS = List.of(0, -GreyGrid.MAX_SHIFT, GreyGrid.MAX_SHIFT);

    private final RunSettings run;
    private final SharedMasks masks;
    private final ComparedSize frame;
    private final int edgeRounds;
    private final Function<String, TrainingSample> wholeSamples;
    private final List<Dihedral> symmetries;
    private final Map<String, String> patientByMask;
    private final Map<Integer, List<View>> viewsByChannel;

    /** The detail of whole views, from the least recently used one on. Guarded by itself. */
    private final Map<View, RealPatch> details = new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);

    /**
     * Reads every real image once.
     *
     * @param wholeSamples returns the real sample of a mask id, at the frame's size
     *
     */
    ImageIndex(RunSettings run, SharedMasks masks, ComparedSize frame, Function<String, TrainingSample> wholeSamples) {

        Augmentation symmetry = run.image().symmetry();
        this.symmetries = (symmetry == Augmentation.NONE ? Augmentation.MIRROR : symmetry).symmetries();
        this.run = run;
        this.masks = masks;
        this.frame = frame;
        this.edgeRounds = 1;
        this.patientByMask = new HashMap<>();
        this.viewsByChannel = new TreeMap<>();
        this.wholeSamples = wholeSamples;
        List<List<String>> ids = masks.idsOfCases();
        List<Integer> order = new ArrayList<>();
        for (List<Integer> images : masks.imagesByPatient()) {
            order.addAll(images);
            images.forEach(image -> ids.get(image)
                    .forEach(id -> patientByMask.put(id, images.get(0).toString())));
        }
        Parallel.forEach(
                "real images indexed",
                order,
                Parallel.cores(),
                image -> ids.get(image).stream()
                        .flatMap(id -> viewsOf(id, image).stream())
                        .toList(),
                (image, views) -> views.forEach(view -> viewsByChannel
                        .computeIfAbsent(view.channel(), first -> new ArrayList<>())
                        .add(view)));
    }

    /** Shares another index's views, but leaves out edges in this many rounds; see {@link ImageDetail}. */
    ImageIndex(ImageIndex other, int edgeRounds) {
        this.symmetries = other.symmetries;
        this.run = other.run;
        this.masks = other.masks;
        this.frame = other.frame;
        this.edgeRounds = edgeRounds;
        this.wholeSamples = other.wholeSamples;
        this.patientByMask = other.patientByMask;
        this.viewsByChannel = other.viewsByChannel;
    }

    private List<View> viewsOf(String id, int image) {
        List<View> views = new ArrayList<>();
        TrainingSample real = wholeSamples.apply(id);
        FloatTensor known = known(real);
        for (int channel = 0; channel < (run.isRgb() ? 1 : run.channels()); channel++) {
            if (hasContent(frame, grid(known, channel))) {
                float[] means = GreyGrid.resampled(known, channel, run.isRgb() ? known.dim(0) : 1, frame.cells());
                views.add(new View(id, channel, image, patientOf(id), new SketchMap(means, frame.cells())));
            }
        }
        return views;
    }

    /** Whether a whole view has enough content for one patch. */
    private static boolean hasContent(ComparedSize frame, GreyGrid whole) {
        return whole.content() * frame.patches() >= MIN_CONTENT;
    }

    /** Whether every channel is nearly empty in more than half of the views, as after a run has shrunk the images. Mirrored padding is no content. */
    static boolean wouldSkipMostImages(RunSettings run, SharedMasks masks) {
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

    boolean skipsMostImages() {
        return viewsByChannel.values().stream().noneMatch(views -> isEnough(views.size(), masks));
    }

    /** The channels that can be compared. */
    Set<Integer> channels() {
        return viewsByChannel.keySet();
    }

    String patientOf(String mask) {
        return patientByMask.get(mask);
    }

    /**
     * Correlates one channel of an image with the view of its own mask and with the closest competing views.
     *
     * @param use the image's place and its mask, which need not be one of the site's
     * @param without patients whose views are left out
     */
    List<Match> matches(TrainingSample sample, MaskUse use, int channel, Set<String> without) {
        String ownMask = use.mask();
        List<Orientation> orientations = orientations(grey(known(sample), channel), use);
        List<Candidate> candidates = viewsByChannel.get(channel).stream()
                .filter(view -> !without.contains(view.patient()))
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

    /**
     * Whether, in some channel, many whole images resemble an arbitrary other patient's. That shows an edge which all of
     * them share, such as the rim of a fundus camera. Duplicates would resemble only each other.
     */
    boolean hasSharedEdge() {
        for (List<View> views : viewsByChannel.values()) {
            List<View> sampled = EvenlySpaced.of(views, SAMPLED_PAIRS);
            long alike = IntStream.range(0, sampled.size())
                    .filter(i ->
                            areAlikeStrangers(sampled.get(i), sampled.get((i + sampled.size() / 2) % sampled.size())))
                    .count();
            if (SHARED_EDGE_PARTS * alike > sampled.size()) {
                return true;
            }
        }
        return false;
    }

    private boolean areAlikeStrangers(View one, View other) {
        FloatTensor image = grey(known(wholeSamples.apply(one.mask())), one.channel());
        return !one.patient().equals(other.patient())
                && match(orientations(image, new MaskUse(one.mask(), 0)), other).correlation() >= SHARED_EDGE;
    }

    /** Undoes each of the run's symmetries, and the flip that the batch claims, which the centre is free to choose. */
    private List<Orientation> orientations(FloatTensor image, MaskUse use) {
        return Stream.concat(symmetries.stream(), Stream.of(new Dihedral(use.flip()).inverse()))
                .distinct()
                .map(symmetry -> orientation(GreyGrid.of(symmetry.of(image), 0, 1), frame.place(use, symmetry)))
                .toList();
    }

    private Orientation orientation(GreyGrid image, Crop place) {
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
                .map(entry -> patch(view, entry.getKey()).match(view, entry.getKey(), entry.getValue()))
                .max(Comparator.comparingDouble(Match::correlation))
                .orElseThrow();
    }

    private RealPatch patch(View view, Crop place) {
        synchronized (details) {
            if (details.containsKey(view)) {
                return details.get(view);
            }
        }
        RealPatch patch = patch(real(view.mask(), place), view.channel());
        if (frame.isWhole()) {
            keep(view, patch);
        }
        return patch;
    }

    private void keep(View view, RealPatch patch) {
        synchronized (details) {
            details.put(view, patch);
            if (details.size() > KEPT_DETAILS) {
                details.remove(details.keySet().iterator().next());
            }
        }
    }

    private RealPatch patch(TrainingSample real, int channel) {
        FloatTensor image = known(real);
        return new RealPatch(
                new ImageDetail(
                        withWholeBody(real.withImage(image)), channel, run.isRgb() ? image.dim(0) : 1, edgeRounds),
                grid(image, channel).content());
    }

    /**
     * Adds the tissue that a coarse outline has cut off to the body. Its edge is nothing but a shape, which any image for a
     * similar mask shares, and in a nearly empty slice it would be all the detail.
     */
    private TrainingSample withWholeBody(TrainingSample real) {
        if (!masks.hasBodies() || run.image().outline() == OutlineDetail.EXACT) {
            return real;
        }
        return new TrainingSample(real.image(), BodyMask.withTissue(real.labels(), real.image()), real.unlabelled());
    }

    /** Returns the part of a mask's real sample at this place. */
    TrainingSample real(String mask, Crop place) {
        return frame.isWhole()
                ? wholeSamples.apply(mask)
                : masks.sample(new MaskUse(mask, 0, place.top(), place.left()));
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

    /**
     * How close an image is to one real view.
     *
     * @param image index among the site's training images
     * @param place the part of the view that was compared
     * @param correlation of the detail that the mask does not explain, in [0, 1]
     * @param content of the real view; see {@link GreyGrid#content}
     */
    record Match(String mask, int image, String patient, Crop place, double correlation, int content) {}

    /** One channel of the real image of a shared mask. An uncropped image has a single view. */
    private record View(String mask, int channel, int image, String patient, SketchMap sketches) {}

    /** The part of a view that an image is compared with. */
    private record RealPatch(ImageDetail detail, int content) {

        Match match(View view, Crop place, List<GreyGrid> poses) {
            double correlation = content < MIN_CONTENT ? 0 : detail.correlation(poses);
            return new Match(view.mask(), view.image(), view.patient(), place, correlation, content);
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
}
