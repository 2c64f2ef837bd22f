package org.asyndgan.discriminator.algorithm.denoiser;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.discriminator.algorithm.copycheck.CopyFinder;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.nn.diffusion.NoiseSchedule;
import org.asyndgan.protocol.RunSettings;

/**
 * Reconstructs real images from their masks alone, as the centre could with a denoiser's answers.
 *
 * <p>A reconstruction is one run of the sampler without any noise. It is compared with the real image by their detail: what
 * remains of each after subtracting its own mean in every class. A denoiser that has memorised its patients reconstructs
 * them better than unseen ones.
 */
public final class ReconstructionAttack {

    /** About the number of slices that are attacked per half, unless it has more patients. */
    private static final int SLICES = 20;

    private static final int MAX_PATIENTS = 64;
    private static final int KEPT_RECONSTRUCTIONS = 4;
    private static final NoiseSchedule SCHEDULE = NoiseSchedule.karras(8);

    /** Keeps an error positive and finite. It is far below the square of one grey level. */
    private static final double EPSILON = 1e-6;

    /** A reconstruction with less than this fraction of the real image's detail is nearly flat. */
    private static final double MIN_DETAIL = 0.1;

    private final List<Reconstruction> seen = new ArrayList<>();
    private final List<Reconstruction> unseen = new ArrayList<>();
    private final List<Mean> gaps = new ArrayList<>();
    private final CopyFinder copies;
    private final int patientCount;
    private double closestSeen;
    private double closestUnseen;

    /** Attacks the patients of each half in both halves. */
    ReconstructionAttack(RunSettings run, SliceDenoiser denoiser, PatientSplit split, CopyFinder copies) {
        this.copies = copies;
        this.patientCount = split.halves().stream().mapToInt(List::size).sum();
        for (int half = 0; half < PatientSplit.HALVES; half++) {
            List<List<DraftSlice>> patients =
                    targets(run, denoiser.slices(), split.halves().get(half), SLICES);
            List<Reconstruction> byOwn = reconstruct(denoiser.half(half), LazyList.concat(patients));
            List<Reconstruction> byOther = reconstruct(denoiser.half(1 - half), LazyList.concat(patients));
            seen.addAll(byOwn);
            unseen.addAll(byOther);
            gaps.add(gap(patients, byOwn.iterator(), byOther.iterator()));
            // If the masks say little, the other half may reproduce one of its own patients, which is no baseline.
            closestSeen = Math.max(closestSeen, closest(byOwn, split.masksOf(1 - half)));
            closestUnseen = Math.max(closestUnseen, closest(byOther, split.masksOf(1 - half)));
        }
    }

    /** The halves count equally, so it cancels if one of them is simply the better network. */
    MemorisationCheck check() {
        return new MemorisationCheck(
                gaps.get(0).averagedWith(gaps.get(1)),
                errorRatio(seen, unseen),
                closestSeen,
                closestUnseen,
                countCopies(seen, copies),
                patientCount);
    }

    /** The few best reconstructions, best first. */
    List<Reconstruction> best() {
        return seen.stream()
                .sorted(Comparator.comparingDouble(Reconstruction::correlation).reversed())
                .limit(KEPT_RECONSTRUCTIONS)
                .toList();
    }

    /** Chooses at most {@code max} evenly spaced targets; only slices with a label, if there are any. */
    public static List<DraftSlice> targets(RunSettings run, List<DraftSlice> slices, int max) {
        List<Integer> labelled = IntStream.range(0, slices.size())
                .filter(i -> DenoiserData.hasLabel(run, slices.get(i).sample().labels()))
                .boxed()
                .toList();
        return labelled.isEmpty()
                ? List.copyOf(EvenlySpaced.of(slices, max))
                : EvenlySpaced.of(labelled, max).stream().map(slices::get).toList();
    }

    /** Chooses about {@code count} slices, equally many of each patient, given their mask ids. Rare classes are unknown in them. */
    static List<List<DraftSlice>> targets(RunSettings run, DraftSlices slices, List<List<String>> patients, int count) {
        return attackedPatients(patients).stream()
                .map(ids -> targets(run, slices.real(ids), (count - 1) / patients.size() + 1).stream()
                        .map(slice -> slice.with(slices.rare().hiddenInMask(slice.sample())))
                        .toList())
                .toList();
    }

    /** If there are too many, half of the chosen patients are those with most masks, on whom the denoiser trains most. */
    static List<List<String>> attackedPatients(List<List<String>> patients) {
        if (patients.size() <= MAX_PATIENTS) {
            return patients;
        }
        List<List<String>> sorted = patients.stream()
                .sorted(Comparator.comparingInt(masks -> -masks.size()))
                .toList();
        int largest = MAX_PATIENTS / 2;
        return LazyList.concat(List.of(
                sorted.subList(0, largest),
                EvenlySpaced.of(sorted.subList(largest, sorted.size()), MAX_PATIENTS - largest)));
    }

    private static List<Reconstruction> reconstruct(SliceDenoiser denoiser, List<DraftSlice> targets) {
        return Reconstruction.of(targets, FloatTensor.stack(denoiser.generate(targets, SCHEDULE, FloatTensor::zeros)));
    }

    private static Mean gap(
            List<List<DraftSlice>> patients, Iterator<Reconstruction> byOwn, Iterator<Reconstruction> byOther) {
        double[] gaps = new double[patients.size()];
        for (int patient = 0; patient < gaps.length; patient++) {
            int slices = patients.get(patient).size();
            for (int slice = 0; slice < slices; slice++) {
                gaps[patient] +=
                        (byOwn.next().dampedCorrelation() - byOther.next().dampedCorrelation()) / slices;
            }
        }
        return Mean.of(gaps);
    }

    private double closest(List<Reconstruction> reconstructions, List<String> withoutMasks) {
        return reconstructions.stream()
                .mapToDouble(one -> copies.closest(one.real().withImage(one.image()), one.mask(), withoutMasks))
                .max()
                .orElseThrow();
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
