package org.asyndgan.generator.algorithm.shape;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Parallel;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.FieldOfView;

/**
 * Samples new masks from many real ones, so that a synthetic data set contains no patient's mask.
 *
 * <p>The body and the organs come from a deformed {@link Atlas} of a group of similar
 * cases. Lesions are then placed one by one in their host, each a {@link Blend} of several cases' lesions.
 * A real case serves as the template. It determines the group,
 * which organs there are, and the number, classes and rough sizes of the lesions, but none of its shapes or positions.
 *
 * <p>This is not a privacy guarantee; {@code attack --on masks} measures it. Thread-safe.
 */
public final class MaskModel {

    /** The number of cases to learn from, before those with rare classes. Large volumes lower it towards {@link #MAX_MEMBERS}. */
    private static final int MAX_CASES = 240;

    private static final long MAX_VOXELS = 1L << 33;
    private static final int MAX_MEMBERS = 40;

    /** The number of sets of weights that are tried for poses within the real range. */
    private static final int POSES = 8;

    private static final int ATTEMPTS = 6;

    /** Body and organs are sampled up to this often, until at most this share of the organs lies outside. */
    private static final int BODY_ATTEMPTS = 8;

    private static final double MAX_OUTSIDE = 0.1;

    /** A depth that this many cases share identifies none of them. */
    private static final int COMMON_DEPTH = 8;

    private static final double MAX_DEPTH_RATIO = 1.5;

    private final List<CaseMask> cases;
    private final int[] depths;
    private final Set<Integer> hashes = new HashSet<>();
    private final Seed secret;
    private final Anatomy anatomy;
    private final double[] spacing;
    private final Donors donors;
    private final List<Integer> sources;
    private final List<Group> groups = new ArrayList<>();

    /**
     * Learns from the real masks.
     *
     * @param cases one or more, of equal pixel size and class count; the list may read from disk
     * @param sliceDistance in pixels; ignored for pictures
     * @param hasBody whether class 1 is the body mask
     * @param organs the labelled classes that come from the atlas; the others are lesions
     */
    public MaskModel(List<CaseMask> cases, double sliceDistance, boolean hasBody, Set<Integer> organs, Seed seed) {
        this.cases = cases;
        this.depths = new int[cases.size()];
        Seed key = seed;
        for (int i = 0; i < depths.length; i++) {
            CaseMask mask = cases.get(i);
            depths[i] = mask.depth();
            hashes.add(mask.packed().hashCode());
            // A run's seed is published, and must not allow a reader of the data set to undo the deformations.
            key = key.at(mask.packed().hashCode());
        }
        this.secret = key;
        List<Integer> order =
                IntStream.of(secret.permutation(cases.size())).boxed().toList();
        this.anatomy = new Anatomy(new LazyList<>(order.size(), i -> cases.get(order.get(i))), hasBody, organs);
        this.spacing = new double[] {anatomy.isVolume && sliceDistance > 0 ? sliceDistance : 1, 1, 1};
        this.donors = new Donors(anatomy);
        double voxels = IntStream.of(depths).average().orElseThrow()
                * cases.get(0).slice(0).size();
        this.sources = CaseChoice.covering(cases, order, (int) Math.clamp(MAX_VOXELS / voxels, MAX_MEMBERS, MAX_CASES));
        learn(sources);
    }

    /** The indices of the cases whose shapes it has learnt, in a random order. */
    List<Integer> sources() {
        return sources;
    }

    private void learn(List<Integer> indices) {
        List<Integer> withOrgans = new ArrayList<>();
        List<byte[]> sketches = new ArrayList<>();
        record Parts(Voxels organs, List<Piece> lesions, Optional<byte[]> sketch) {}
        Parallel.forEach(
                "real masks learnt",
                indices,
                index -> {
                    Voxels mask = Voxels.of(cases.get(index));
                    List<Piece> lesions = anatomy.cutPieces(mask);
                    return new Parts(mask, lesions, sketch(mask));
                },
                (index, parts) -> {
                    donors.add(index, parts.organs(), parts.lesions());
                    parts.sketch().ifPresent(sketch -> {
                        withOrgans.add(index);
                        sketches.add(sketch);
                    });
                });
        CaseChoice.groups(sketches).forEach((medoid, group) -> {
            List<Integer> typical = CaseChoice.typical(group, sketches.get(medoid), sketches).stream()
                    .map(withOrgans::get)
                    .toList();
            groups.add(new Group(sketches.get(medoid), atlases(CaseChoice.covering(cases, typical, MAX_MEMBERS))));
        });
    }

    /** A mask without lesions, aligned by its organs or else by its body; empty if it has neither. */
    private Optional<byte[]> sketch(Voxels mask) {
        return Stream.<IntPredicate>of(anatomy::isOrgan, k -> k > 0)
                .map(mask::extent)
                .filter(extent -> extent.count() > 0)
                .findFirst()
                .map(extent -> mask.sketch(Pose.of(extent), anatomy.isVolume).labels);
    }

    /** The body has an atlas of its own, so that small organs get a fine grid and the field of view does not move them. */
    private List<Atlas> atlases(List<Integer> indices) {
        List<Atlas> atlases = new ArrayList<>();
        for (Atlas.Detail detail : Atlas.Detail.values()) {
            List<AtlasMember> members =
                    Parallel.map("cases of an atlas", indices, Parallel.threads(), index -> member(index, detail))
                            .stream()
                            .flatMap(Optional::stream)
                            .toList();
            if (members.size() > 1) {
                atlases.add(new Atlas(members, spacing, detail));
            }
        }
        return atlases;
    }

    private Optional<AtlasMember> member(int index, Atlas.Detail detail) {
        CaseMask real = cases.get(index);
        boolean isBody = detail == Atlas.Detail.BODY;
        if (real.foregroundClasses().stream().noneMatch(k -> isBody ? k == anatomy.body : anatomy.isOrgan(k))) {
            return Optional.empty();
        }
        Voxels mask = Voxels.of(real);
        if (isBody) {
            return AtlasMember.of(index, mask, k -> k > 0 ? anatomy.body : 0, spacing, detail);
        }
        anatomy.cutPieces(mask);
        return AtlasMember.of(index, mask, k -> anatomy.isOrgan(k) ? k : 0, spacing, detail);
    }

    /**
     * Samples new mask number {@code number} on the template with this index. Equal arguments give equal masks.
     * It has the template's field of view, and a similar depth. A class that no other case has is left out.
     */
    public CaseMask sample(int template, long number) {
        return sample(template, number, cases.get(template).fieldOfView());
    }

    /** Samples a mask with another field of view. Positions and sizes follow it as they do in the real cases. */
    CaseMask sample(int template, long number, FieldOfView view) {
        SplittableRandom random = secret.at(number).at(template).random();
        CaseMask real = cases.get(template);
        Voxels old = Voxels.of(real);
        List<Piece> pieces = anatomy.cutPieces(old);
        BitSet wanted = IntStream.range(1, anatomy.classes)
                .filter(k -> !anatomy.isLesion(k) && real.contains(k))
                .collect(BitSet::new, BitSet::set, BitSet::or);
        List<Atlas> atlases = sketch(old)
                .flatMap(sketch -> nearestGroup(sketch, wanted))
                .map(group -> group.atlases)
                .orElse(List.of());
        int depth = depth(template, random);
        CaseMask framed = new CaseMask(real.packed(), view);
        for (int i = 0; i < ATTEMPTS; i++) {
            Voxels mask = organsInBody(depth, view, atlases, wanted, random);
            donors.replace(template, pieces, mask, random);
            CaseMask packed = mask.packLike(framed);
            if (!isReal(packed)) {
                return packed;
            }
        }
        return new Voxels(depth, view.height(), view.width()).packLike(framed);
    }

    /** The most similar of the groups that have the most of the wanted classes. */
    private Optional<Group> nearestGroup(byte[] sketch, BitSet wanted) {
        return groups.stream()
                .min(Comparator.comparingDouble(group -> CaseChoice.distance(sketch, group.medoid)
                        + wanted.stream()
                                .filter(k -> group.atlases.stream().noneMatch(atlas -> atlas.has(k)))
                                .count()));
    }

    /** The body has its own deformation, and can miss the organs. Returns the first pair that fits, or the best. */
    private Voxels organsInBody(
            int depth, FieldOfView view, List<Atlas> atlases, BitSet wanted, SplittableRandom random) {
        Voxels best = null;
        double lowest = Double.POSITIVE_INFINITY;
        for (int i = 0; i < BODY_ATTEMPTS && lowest > MAX_OUTSIDE; i++) {
            Voxels mask = new Voxels(depth, view.height(), view.width());
            double outside = paintOrgans(mask, atlases, wanted, random);
            if (outside < lowest) {
                lowest = outside;
                best = mask;
            }
        }
        // A larger miss stays uncovered, so that the checks see it.
        if (atlases.size() > 1 && lowest <= MAX_OUTSIDE) {
            anatomy.coverOrgans(best);
        }
        return best;
    }

    /** Returns the share of the organs' voxels that lie outside the body; 0 unless there are both. */
    private double paintOrgans(Voxels mask, List<Atlas> atlases, BitSet wanted, SplittableRandom random) {
        Seed signs = Stream.generate(() -> new Seed(random.nextLong()))
                .limit(POSES)
                .min(Comparator.comparingLong(seed -> atlases.stream()
                        .mapToLong(atlas -> atlas.poses.outliers(seed))
                        .sum()))
                .orElseThrow();
        IntUnaryOperator becomes = k ->
                wanted.get(k) ? k : k != anatomy.body && wanted.get(anatomy.enclosing(k)) ? anatomy.enclosing(k) : 0;
        int body = 0;
        for (Atlas atlas : atlases) {
            body = mask.countAbove(0);
            atlas.paint(mask, becomes, signs, random);
        }
        return body == 0 ? 0 : (mask.countAbove(0) - body) / Math.max(1.0, mask.countAbove(anatomy.body));
    }

    /** Whether a real case has this mask. A body that fills the image and has no labels shows as little as an empty one. */
    private boolean isReal(CaseMask mask) {
        return hashes.contains(mask.packed().hashCode())
                && IntStream.range(0, anatomy.classes).anyMatch(k -> k != anatomy.body && mask.contains(k));
    }

    /** The depth of a case of similar depth; varied unless many cases share it. */
    private int depth(int template, SplittableRandom random) {
        int[] similar = IntStream.of(depths)
                .filter(depth ->
                        Math.max(depth, depths[template]) <= MAX_DEPTH_RATIO * Math.min(depth, depths[template]))
                .toArray();
        int depth = similar[random.nextInt(similar.length)];
        boolean isCommon = IntStream.of(similar).filter(other -> other == depth).count() >= COMMON_DEPTH;
        int varied = (int) Math.round(depth * (0.92 + 0.16 * random.nextDouble()));
        return isCommon ? depth : varied;
    }

    /** The atlases of similar cases, the body's first, and the sketch of the most typical case. */
    private static final class Group {
        private final byte[] medoid;
        private final List<Atlas> atlases;

        Group(byte[] medoid, List<Atlas> atlases) {
            this.medoid = medoid;
            this.atlases = atlases;
        }
    }
}
