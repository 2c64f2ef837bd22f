package org.asyndgan.imaging.patients;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Progress;
import org.asyndgan.imaging.access.FileMemo;
import org.asyndgan.imaging.access.SizeLimits;
import org.asyndgan.imaging.file.ImageDecoder;
import org.asyndgan.imaging.image.Augmentation;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.image.Resize;

/**
 * Joins the patients of near-duplicate pictures, such as video frames, neighbouring slices and repeated exports.
 *
 * <p>No run setting is an input, so the centre cannot choose one at which the groups fall apart. Volumes are not
 * compared. All pairs of pictures are compared, but at a few nanoseconds each, and only once for an unchanged folder.
 */
public final class NearDuplicates {

    /** The {@link PictureSketch#similarity} from which two pictures are taken for one patient's. */
    private static final double SIMILAR = 0.6;

    /** The similarity that overrules two different patient ids. */
    private static final double ALMOST_EQUAL = 0.8;

    private static final int SIDE = 64;
    private static final int COARSE_SIDE = PictureSketch.Table.SIDE;
    private static final int MAX_SHIFT = 3;

    /** Pictures with fewer pixels of detail can be similar by chance. */
    private static final int MIN_CONTENT = SIDE * SIDE / 4;

    /** In each orientation, a picture is compared in detail with this many others, which are nearest at the coarse size. */
    private static final int CANDIDATES = 4;

    /** A worker lists its folder again and again, but decodes an unchanged picture only once. Guarded by the class. */
    private static final FileMemo<Sketches> SKETCHES =
            new FileMemo<>(InstantSource.system(), file -> SizeLimits.withinHeap(file, () -> Sketches.read(file)));
    /** Fewer cases are grouped within a second or two. */
    private static final int MIN_CACHED_CASES = 500;

    private final List<Picture> pictures;
    private final PictureSketch.Table coarse;
    private final PatientGroups groups = new PatientGroups();

    private NearDuplicates(List<Picture> pictures) {
        this.pictures = pictures;
        this.coarse = new PictureSketch.Table(
                pictures.stream().map(picture -> picture.sketches().coarse()).toList());
    }

    /** Returns the cases with their final {@link CaseFiles#group}, in the same order. */
    public static List<CaseFiles> grouped(List<CaseFiles> cases) {
        return cases.size() < MIN_CACHED_CASES
                ? compared(cases)
                : GroupCache.ofUser().grouped(cases, NearDuplicates::compared);
    }

    private static List<CaseFiles> compared(List<CaseFiles> cases) {
        var search = new NearDuplicates(read(cases));
        Progress.forEach(
                "images compared",
                search.pictures,
                picture -> Augmentation.DIHEDRAL
                        .symmetries()
                        .forEach(symmetry -> search.joinWithNearest(picture.transformed(symmetry))));
        return cases.stream()
                .map(files -> files.inGroup(search.groups.of(files)))
                .toList();
    }

    private static synchronized List<Picture> read(List<CaseFiles> cases) {
        SKETCHES.forgetDeleted();
        List<Picture> pictures = new ArrayList<>();
        Progress.forEach("images read", cases, files -> {
            try {
                if (!files.scan().isVolume()) {
                    for (Path channel : files.scan().files().values()) {
                        pictures.add(new Picture(files, SKETCHES.get(channel.toRealPath())));
                    }
                }
            } catch (IOException | CodedException e) {
                // Loading the case will fail, and explain why.
            }
        });
        pictures.removeIf(picture -> picture.sketches().fine().content() < MIN_CONTENT);
        return pictures;
    }

    private void joinWithNearest(Picture picture) {
        for (Candidate candidate : candidates(picture)) {
            CaseFiles other = candidate.picture().files();
            if (!groups.of(picture.files()).equals(groups.of(other))
                    && picture.isNearDuplicateOf(candidate.picture())) {
                groups.join(picture.files(), other);
            }
        }
    }

    private Collection<Candidate> candidates(Picture picture) {
        String own = groups.of(picture.files());
        var nearest = new PriorityQueue<>(Comparator.comparingDouble(Candidate::similarity));
        double[] similarities = coarse.similarities(picture.sketches().coarse());
        double needed = -1;
        for (int i = 0; i < similarities.length; i++) {
            if (similarities[i] > needed && !groups.of(pictures.get(i).files()).equals(own)) {
                nearest.add(new Candidate(pictures.get(i), similarities[i]));
                if (nearest.size() > CANDIDATES) {
                    nearest.remove();
                }
                needed = nearest.size() < CANDIDATES ? -1 : nearest.element().similarity();
            }
        }
        return nearest;
    }

    private record Candidate(Picture picture, double similarity) {}

    private record Picture(CaseFiles files, Sketches sketches) {

        Picture transformed(Dihedral symmetry) {
            return new Picture(
                    files,
                    new Sketches(
                            sketches.coarse().transformed(symmetry),
                            sketches.fine().transformed(symmetry)));
        }

        boolean isNearDuplicateOf(Picture other) {
            boolean haveIds =
                    files.patient().isPresent() && other.files.patient().isPresent();
            return sketches.fine().similarity(other.sketches.fine(), MAX_SHIFT) >= (haveIds ? ALMOST_EQUAL : SIMILAR);
        }
    }

    private record Sketches(PictureSketch coarse, PictureSketch fine) {

        /** A small picture is not enlarged, which would only repeat its detail. */
        static Sketches read(Path file) {
            RawImage image = ImageDecoder.read(file).shown();
            int side = Math.min(SIDE, Math.min(image.height(), image.width()));
            FloatTensor thumbnail =
                    new Resize(side, side).of(image.height(), image.width(), p -> sumOfChannels(image, p));
            FloatTensor coarse = new Resize(COARSE_SIDE, COARSE_SIDE).of(thumbnail);
            return new Sketches(PictureSketch.of(coarse), PictureSketch.of(thumbnail));
        }

        private static int sumOfChannels(RawImage image, int pixel) {
            int sum = 0;
            for (int i = pixel; i < image.size(); i += image.height() * image.width()) {
                sum += image.at(i);
            }
            return sum;
        }
    }
}
