package org.asyndgan.discriminator.algorithm.denoiser;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Parallel;
import org.asyndgan.discriminator.algorithm.copycheck.CopyFinder;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.nn.diffusion.Guidance;
import org.asyndgan.nn.diffusion.NoiseSchedule;

/**
 * Reconstructs real images from their masks alone, as the centre could with a denoiser's answers.
 *
 * <p>A reconstruction is one run of the sampler without any noise, with or without {@link Guidance}. It is compared with the real image by their detail: what
 * remains of each after subtracting its own mean in every class. A denoiser that has memorised its patients reconstructs
 * them better than unseen ones.
 */
public final class ReconstructionAttack {

    /** About the number of slices that are attacked per half and {@link SliceKind}, unless it has more patients. */
    private static final int SLICES = 20;

    /** If each half has this many patients with a kind of slices, the others are left out, so that they cannot dilute its gap. */
    private static final int MIN_PATIENTS_OF_KIND = 3;

    private static final int KEPT_RECONSTRUCTIONS = 4;
    private static final NoiseSchedule SCHEDULE = NoiseSchedule.karras(8);

    private static final Comparator<MemorisationCheck> BY_SEVERITY = Comparator.comparing(
                    (MemorisationCheck check) -> !check.passes())
            .thenComparingDouble(check -> check.gap().upperBound());

    /** Keeps an error positive and finite. It is far below the square of one grey level. */
    private static final double EPSILON = 1e-6;

    /** A reconstruction with less than this fraction of the real image's detail is nearly flat. */
    private static final double MIN_DETAIL = 0.1;

    /** By mask id, so that a slice that stands in for both kinds is reconstructed once. */
    private final Map<String, Outcome> outcomes = new LinkedHashMap<>();

    private final List<MemorisationCheck> checks = new ArrayList<>();

    private final SliceDenoiser denoiser;
    private final PatientSplit split;
    private final CopyFinder copies;
    private final Guidance guidance;

    /** Attacks the patients of each half in both halves. */
    private ReconstructionAttack(SliceDenoiser denoiser, PatientSplit split, CopyFinder copies, Guidance guidance) {

        this.denoiser = denoiser;
        this.split = split;
        this.copies = copies;
        this.guidance = guidance;
        for (SliceKind kind : SliceKind.values()) {
            checks.add(check(kind));
        }
    }

    /** The first attack of {@link #strongest}. It is the cheapest, because it needs no pre-trained network. */
    static ReconstructionAttack unguided(SliceDenoiser denoiser, PatientSplit split, CopyFinder copies) {
        return new ReconstructionAttack(denoiser, split, copies, Guidance.NONE);
    }

    /** Attacks with each strength of guidance. Returns the first attack that fails the check, or else the one with the largest gap. */
    static ReconstructionAttack strongest(SliceDenoiser denoiser, PatientSplit split, CopyFinder copies) {
        List<ReconstructionAttack> attacks = new ArrayList<>();
        for (Guidance guidance : Guidance.OF_ATTACKS) {
            var attack = new ReconstructionAttack(denoiser, split, copies, guidance);
            if (!attack.check().passes()) {
                return attack;
            }
            attacks.add(attack);
        }
        return Collections.max(attacks, Comparator.comparing(ReconstructionAttack::check, BY_SEVERITY));
    }

    /** Returns the result for a kind of slices that fails, or else for the one with the larger gap. */
    MemorisationCheck check() {
        return Collections.max(checks, BY_SEVERITY);
    }

    private MemorisationCheck check(SliceKind kind) {
        List<List<List<String>>> halves = patientsFor(kind);
        List<Mean> gaps = new ArrayList<>();
        List<Outcome> all = new ArrayList<>();
        for (int half = 0; half < PatientSplit.HALVES; half++) {
            List<List<DraftSlice>> patients = targets(kind, denoiser.slices(), halves.get(half), SLICES);
            all.addAll(attack(half, LazyList.concat(patients)));
            gaps.add(Mean.of(patients.stream().mapToDouble(this::gap).toArray()));
        }
        // The halves count equally, so it cancels if one of them is simply the better network.
        return new MemorisationCheck(
                gaps.get(0).averagedWith(gaps.get(1)),
                errorRatio(
                        all.stream().map(Outcome::seen).toList(),
                        all.stream().map(Outcome::unseen).toList()),
                all.stream().mapToDouble(Outcome::closestSeen).max().orElseThrow(),
                all.stream().mapToDouble(Outcome::closestUnseen).max().orElseThrow(),
                all.stream().filter(Outcome::isCopy).count(),
                split.smallerHalf());
    }

    private List<List<List<String>>> patientsFor(SliceKind kind) {
        List<List<List<String>>> withKind = split.halves().stream()
                .map(half -> half.stream()
                        .filter(ids -> ids.stream().anyMatch(id -> kind.matches(denoiser.slices(), id)))
                        .toList())
                .toList();
        return withKind.stream().allMatch(half -> half.size() >= MIN_PATIENTS_OF_KIND) ? withKind : split.halves();
    }

    private List<Outcome> attack(int half, List<DraftSlice> slices) {
        List<DraftSlice> targets = slices.stream()
                .filter(slice -> !outcomes.containsKey(slice.mask()))
                .toList();
        List<List<Reconstruction>> byHalf = denoiser.halves()
                .mapToObj(by -> reconstruct(denoiser.half(by), targets))
                .toList();
        // If the masks say little, the other half may reproduce one of its own patients, which is no baseline.
        List<String> ignored = split.masksOf(1 - half);
        Parallel.forEach(
                "reconstructions checked",
                LazyList.indices(targets.size()),
                Parallel.cores(),
                i -> {
                    Reconstruction seen = byHalf.get(half).get(i);
                    Reconstruction unseen = byHalf.get(1 - half).get(i);
                    return new Outcome(
                            seen,
                            unseen,
                            closest(seen, ignored),
                            closest(unseen, ignored),
                            countCopies(List.of(seen), copies) > 0);
                },
                (i, outcome) -> outcomes.put(outcome.seen().mask(), outcome));
        return slices.stream().map(slice -> outcomes.get(slice.mask())).toList();
    }

    /** The few best reconstructions, best first. */
    List<Reconstruction> best() {
        return outcomes.values().stream()
                .map(Outcome::seen)
                .sorted(Comparator.comparingDouble(Reconstruction::correlation).reversed())
                .limit(KEPT_RECONSTRUCTIONS)
                .toList();
    }

    /** Chooses about {@code count} slices, equally many of each patient, given their mask ids. Rare classes are unknown in them. */
    static List<List<DraftSlice>> targets(SliceKind kind, DraftSlices slices, List<List<String>> patients, int count) {
        return patients.stream()
                .map(ids -> kind.preferredAmong(slices, ids, (count - 1) / patients.size() + 1).stream()
                        .map(slice -> slice.with(slices.rare().hiddenInMask(slice.sample())))
                        .toList())
                .toList();
    }

    private List<Reconstruction> reconstruct(SliceDenoiser denoiser, List<DraftSlice> targets) {
        return targets.isEmpty()
                ? List.of()
                : Reconstruction.of(
                        targets, FloatTensor.stack(denoiser.generate(targets, SCHEDULE, guidance, FloatTensor::zeros)));
    }

    private double gap(List<DraftSlice> ofPatient) {
        return ofPatient.stream()
                .map(slice -> outcomes.get(slice.mask()))
                .mapToDouble(
                        one -> one.seen().dampedCorrelation() - one.unseen().dampedCorrelation())
                .average()
                .orElseThrow();
    }

    private double closest(Reconstruction one, List<String> withoutMasks) {
        return copies.closest(one.real().withImage(one.image()), one.mask(), withoutMasks);
    }

    /** How many times larger the squared error of the detail is for unseen slices, relative to their real detail. */
    public static double errorRatio(List<Reconstruction> seen, List<Reconstruction> unseen) {
        return relativeError(unseen) / relativeError(seen);
    }

    private static double relativeError(List<Reconstruction> reconstructions) {
        double error = EPSILON;
        double detail = EPSILON;
        for (Reconstruction one : reconstructions) {
            FloatTensor expected = one.detail(one.real().image());
            error += Math.pow(one.detail(one.image()).plus(-1, expected).norm(), 2);
            detail += expected.dot(expected);
        }
        return error / detail;
    }

    /** Counts the reconstructions that the copy check takes for a copy of any real image. */
    public static long countCopies(List<Reconstruction> reconstructions, CopyFinder finder) {
        return reconstructions.stream()
                .filter(one -> finder.isCopy(one.real().withImage(one.image()), one.mask()))
                .count();
    }

    /** One slice's reconstructions by the half that has seen it and by the other, and what the copy check finds in them. */
    private record Outcome(
            Reconstruction seen, Reconstruction unseen, double closestSeen, double closestUnseen, boolean isCopy) {}

    /**
     * A real sample and what an attacker gets for its mask. Neither may leave the site.
     *
     * @param mask the id under which the site shares the mask
     * @param image [C, N, N] in [−1, 1]
     */
    public record Reconstruction(String mask, TrainingSample real, FloatTensor image) {

        /** Pairs real slices with the rows of [B, C, N, N]. */
        public static List<Reconstruction> of(List<DraftSlice> real, FloatTensor images) {
            return IntStream.range(0, real.size())
                    .mapToObj(row -> new Reconstruction(
                            real.get(row).mask(), real.get(row).sample(), images.row(row)))
                    .toList();
        }

        /** The correlation of the two images' detail, in [−1, 1]; 0 if one has none. */
        public double correlation() {
            FloatTensor expected = detail(real.image());
            FloatTensor actual = detail(image);
            double product = expected.dot(actual);
            return product == 0 ? 0 : product / (expected.norm() * actual.norm());
        }

        /** The {@link #correlation}, scaled down for a nearly flat image: an untrained network's correlates by chance. */
        double dampedCorrelation() {
            double needed = MIN_DETAIL * detail(real.image()).norm() + EPSILON;
            return correlation() * Math.min(1, detail(image).norm() / needed);
        }

        /** Returns the real image on the left and the reconstruction on the right, [C, N, 2N]. */
        public FloatTensor sideBySide() {
            return real.image().beside(image);
        }

        /** Returns an image minus its class means, and 0 in unknown pixels. */
        private FloatTensor detail(FloatTensor of) {
            return real.unlabelled().blanked(of.plus(-1, real.withImage(of).classMeans()), 0);
        }
    }
}
