package org.asyndgan.lab.attack;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.regression.SimpleRegression;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.discriminator.attack.Attack;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.ClassLayout;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.prepared.SiteDataset;

/**
 * Membership inference by an attacker who has a patient's real mask and the masks of the synthetic data set.
 *
 * <p>The attacker compares the labels, or the body, by Dice: in place, and after aligning centroid and scale. Each
 * comparison gives three scores, which are averaged over a patient's masks.
 *
 * <ul>
 *   <li>Best: the Dice with the most similar published mask.
 *   <li>Calibrated: the part of it that the best Dice with another patient's real mask does not predict. A typical
 *       mask has close matches in any data set.
 *   <li>Mean: the part of the mean Dice with all published masks that the mean Dice with other non-members does not
 *       predict. This detects a patient's pull on an average (after Homer et al. 2008).
 * </ul>
 *
 * <p>Two further attacks aim at how new masks are built. One compares only the largest piece of the labels, after also
 * {@linkplain UprightPiece undoing its rotation}. The other measures how much of an aligned mask a {@linkplain MaskSpan
 * linear mix} of the published ones explains.
 */
public final class MaskMembership {

    private static final int MAX_CANDIDATES = 300;
    private static final int MIN_MEMBERS = 4;
    private static final int MIN_NON_MEMBERS = 2;

    private final List<Candidate> candidates;
    private final List<CaseMask> published;
    private final double sliceDistance;

    /**
     * Prepares an attack on evenly spaced members and non-members. All published masks are searched.
     *
     * @param sliceDistance in pixels; ignored for pictures
     */
    public MaskMembership(List<Candidate> candidates, List<CaseMask> published, double sliceDistance) {
        this.sliceDistance = sliceDistance;
        this.candidates = Stream.of(true, false)
                .map(isMember -> candidates.stream()
                        .filter(one -> one.isMember == isMember)
                        .toList())
                .flatMap(group -> EvenlySpaced.of(group, MAX_CANDIDATES).stream())
                .toList();
        this.published = published;
    }

    /** Attacks each part of the masks that at least 4 training and 2 held-out patients have. */
    public List<Attack> attack(ClassLayout layout) {
        List<Attack> attacks = new ArrayList<>();
        int classes = candidates.get(0).mask.slice(0).classes();
        for (Alignment alignment : Alignment.values()) {
            attacks.addAll(attack("labels", layout::labelIndexOf, alignment));
            if (layout.hasBody()) {
                // A body is published upright.
                attacks.addAll(
                        alignment == Alignment.UPRIGHT ? List.of() : attack("body", k -> Math.min(1, k), alignment));
            } else if (classes > 2) {
                // A labelled head would hide the match of its tumour.
                int largest = largestClass(classes);
                attacks.addAll(attack("smaller labels", k -> k == largest ? 0 : k, alignment));
            }
        }
        return List.copyOf(attacks);
    }

    private int largestClass(int classes) {
        long[] areas = new long[classes];
        for (Candidate one : candidates) {
            int[] histogram = one.mask.slice(one.mask.depth() / 2).histogram();
            Arrays.setAll(areas, k -> areas[k] + histogram[k]);
        }
        return IntStream.range(1, classes)
                .boxed()
                .max(Comparator.comparingLong(k -> areas[k]))
                .orElseThrow();
    }

    private List<Attack> attack(String part, IntUnaryOperator view, Alignment alignment) {
        List<Matches> all = candidates.stream()
                .map(one -> new Matches(one, sketches(one.mask, view, alignment).get(0)))
                .filter(one -> !one.sketch.isEmpty())
                .toList();
        if (byPatient(all, true, i -> 0).size() < MIN_MEMBERS
                || byPatient(all, false, i -> 0).size() < MIN_NON_MEMBERS) {
            return List.of();
        }
        List<MaskSketch> spanning = new ArrayList<>();
        for (CaseMask mask : published) {
            List<MaskSketch> own = sketches(mask, view, alignment);
            if (alignment == Alignment.ALIGNED && !own.get(0).isEmpty()) {
                spanning.add(own.get(0));
            }
            List<MaskSketch> flips =
                    own.stream().flatMap(sketch -> sketch.flips().stream()).toList();
            all.forEach(one -> one.published.accept(one.sketch.bestDice(flips)));
        }
        for (Matches other : all) {
            List<MaskSketch> flips = other.sketch.flips();
            all.forEach(one -> one.compare(other.candidate, flips));
        }
        String name = part + ", " + alignment.name().toLowerCase(Locale.ROOT).replace('_', ' ') + ": ";
        IntToDoubleFunction best = i -> Math.max(0, all.get(i).published.getMax());
        IntToDoubleFunction mean = i -> all.get(i).published.getAverage();
        List<Attack> attacks = new ArrayList<>(List.of(
                evaluate(name + "best", all, best),
                evaluate(name + "calibrated", all, residual(all.size(), best, i -> all.get(i).bestReal)),
                evaluate(
                        name + "mean",
                        all,
                        residual(all.size(), mean, i -> all.get(i).heldOut.getAverage()))));
        if (!spanning.isEmpty()) {
            MaskSpan span = new MaskSpan(spanning);
            attacks.add(evaluate(name + "span", all, i -> span.explained(all.get(i).sketch)));
        }
        return List.copyOf(attacks);
    }

    /** A mask's sketch and, for an upright volume, that with the slices reversed, since principal axes have no direction. */
    private List<MaskSketch> sketches(CaseMask mask, IntUnaryOperator view, Alignment alignment) {
        if (alignment != Alignment.UPRIGHT) {
            return List.of(MaskSketch.of(mask, view, alignment == Alignment.ALIGNED));
        }
        CaseMask piece = UprightPiece.of(mask, view, sliceDistance);
        return Stream.of(piece, CaseMask.generate(piece.depth(), z -> piece.slice(piece.depth() - 1 - z)))
                .distinct()
                .map(one -> MaskSketch.of(one, k -> k, /* isAligned= */ false))
                .toList();
    }

    private static IntToDoubleFunction residual(int count, IntToDoubleFunction score, IntToDoubleFunction predictor) {
        var regression = new SimpleRegression();
        IntStream.range(0, count).forEach(i -> regression.addData(predictor.applyAsDouble(i), score.applyAsDouble(i)));
        double slope = Double.isNaN(regression.getSlope()) ? 0 : regression.getSlope();
        return i -> score.applyAsDouble(i) - slope * predictor.applyAsDouble(i);
    }

    private static Attack evaluate(String name, List<Matches> all, IntToDoubleFunction score) {
        return Attack.of(name, byPatient(all, true, score), byPatient(all, false, score), mean -> mean);
    }

    private static List<Double> byPatient(List<Matches> all, boolean isMember, IntToDoubleFunction score) {
        return List.copyOf(IntStream.range(0, all.size())
                .filter(i -> all.get(i).candidate.isMember == isMember)
                .boxed()
                .collect(Collectors.groupingBy(
                        i -> all.get(i).candidate.patient,
                        TreeMap::new,
                        Collectors.averagingDouble(score::applyAsDouble)))
                .values());
    }

    /** A real mask, and whether its patient was trained on. */
    public record Candidate(String patient, boolean isMember, CaseMask mask) {

        /** A site's training cases as members and its test cases as non-members: volumes at this spacing in mm, or slices if 0. */
        public static List<Candidate> allOf(SiteDataset site, double sliceSpacing) {
            List<Candidate> candidates = new ArrayList<>();
            for (Split split : List.of(Split.TRAIN, Split.TEST)) {
                List<CaseMask> masks = site.caseMasks(split, sliceSpacing);
                List<String> patients = site.casePatients(split, sliceSpacing);
                for (int i = 0; i < masks.size(); i++) {
                    candidates.add(
                            new Candidate(site.site() + "/" + patients.get(i), split == Split.TRAIN, masks.get(i)));
                }
            }
            return candidates;
        }
    }

    private enum Alignment {
        IN_PLACE,
        ALIGNED,
        UPRIGHT
    }

    /** The Dice of a candidate with the published masks and with the real masks of other patients. */
    private static final class Matches {
        private final Candidate candidate;
        private final MaskSketch sketch;
        private final DoubleSummaryStatistics published = new DoubleSummaryStatistics();
        private final DoubleSummaryStatistics heldOut = new DoubleSummaryStatistics();
        private double bestReal;

        Matches(Candidate candidate, MaskSketch sketch) {
            this.candidate = candidate;
            this.sketch = sketch;
        }

        void compare(Candidate other, List<MaskSketch> flips) {
            if (!other.patient.equals(candidate.patient)) {
                double dice = sketch.bestDice(flips);
                bestReal = Math.max(bestReal, dice);
                if (!other.isMember) {
                    heldOut.accept(dice);
                }
            }
        }
    }
}
