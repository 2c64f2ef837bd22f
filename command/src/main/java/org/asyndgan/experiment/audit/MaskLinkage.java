package org.asyndgan.experiment.audit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.linear.ArrayRealVector;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.util.MathArrays;
import org.asyndgan.base.Seed;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.imaging.image.ConnectedComponents;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.MaskMixer;
import org.asyndgan.imaging.image.MaskMixer.Mixed;

/**
 * Linkage attacks on the masks of a synthetic data set, by an attacker who has the real masks of all patients.
 *
 * <p>The attacker names the most similar real mask: by Dice over the run's flips, or by the areas of the structures. A
 * guess is scored against the cases and the patients that contributed to the attacked part, and against the
 * template's patient alone. The chance level is the rate at which the same guesses are correct for all attacked masks.
 */
public final class MaskLinkage {

    private static final int TRIALS = 1000;

    /** An aligned part is sampled on a grid of this side, which covers 6 standard deviations along each axis. */
    private static final int ALIGNED_SIDE = 32;

    private static final int KINDS = 31;
    private static final int SIZES_PER_KIND = 24;

    private final List<LabelMap> real;
    private final List<String> patients;
    private final List<Dihedral> flips;
    private final int body;
    private final List<Mixed> published = new ArrayList<>();

    /**
     * Builds masks as the run's generator does for its data set.
     *
     * @param real the masks that all sites have shared
     * @param patients the patient of each mask, or its image if the patient is unknown
     */
    public MaskLinkage(RunSettings run, List<LabelMap> real, List<String> patients) {
        Seed seed = new Seed(run.seed()).at("audit");
        MaskMixer mixer = new MaskMixer(real, run.image().body(), seed);
        this.real = real;
        this.patients = patients;
        this.flips = run.image().symmetry().symmetries();
        this.body = mixer.body();
        int[] templates = seed.permutation(real.size());
        for (int i = 0; i < TRIALS; i++) {
            int template = templates[i % templates.length];
            var unchanged = new Mixed(real.get(template), template, Set.of(template), Set.of(template));
            published.add(run.generator().realMasks() ? unchanged : mixer.mix(template, i));
        }
    }

    /** Attacks the structures and the body, if any: in place, after undoing shifts and scalings, and by their areas. */
    public List<Hits> attack() {
        UnaryOperator<LabelMap> structures = mask -> mask.mapped(k -> k == body ? 0 : k);
        UnaryOperator<LabelMap> outline = mask -> mask.mapped(k -> Math.min(k, body == 0 ? 0 : 1));
        List<Hits> hits = new ArrayList<>(byDice("structures", structures, Mixed::structures));
        hits.addAll(byDice("aligned structures", structures.andThen(MaskLinkage::aligned), Mixed::structures));
        hits.addAll(byDice("body", outline, Mixed::bodies));
        hits.addAll(byDice("aligned body", outline.andThen(MaskLinkage::aligned), Mixed::bodies));
        List<double[]> known = real.stream().map(this::sizes).toList();
        hits.addAll(link("areas", structures, Mixed::structures, mask -> {
            double[] sizes = sizes(mask);
            return index -> -MathArrays.distance1(sizes, known.get(index));
        }));
        return hits;
    }

    private List<Hits> byDice(String part, Function<LabelMap, LabelMap> view, Function<Mixed, Set<Integer>> sources) {
        List<long[]> known = real.stream().map(view).map(MaskLinkage::bits).toList();
        return link(part, view, sources, mask -> {
            LabelMap seen = view.apply(mask);
            List<long[]> flipped =
                    flips.stream().map(flip -> bits(flip.of(seen))).toList();
            return index -> flipped.stream()
                    .mapToDouble(bits -> dice(bits, known.get(index)))
                    .max()
                    .orElseThrow();
        });
    }

    /** Attacks each mask whose view is not empty; {@code similarity} scores the real masks by their index. */
    private List<Hits> link(
            String part,
            Function<LabelMap, LabelMap> view,
            Function<Mixed, Set<Integer>> sources,
            Function<LabelMap, IntToDoubleFunction> similarity) {
        List<Mixed> attacked = new ArrayList<>();
        List<Integer> guesses = new ArrayList<>();
        for (Mixed one : published) {
            LabelMap seen = view.apply(one.mask());
            if (seen.histogram()[0] < seen.size()) {
                double[] scores = IntStream.range(0, real.size())
                        .mapToDouble(similarity.apply(one.mask()))
                        .toArray();
                attacked.add(one);
                guesses.add(new ArrayRealVector(scores, false).getMaxIndex());
            }
        }
        if (guesses.isEmpty()) {
            return List.of();
        }
        List<Set<Integer>> contributors = attacked.stream().map(sources).toList();
        List<Set<Integer>> templates =
                attacked.stream().map(one -> Set.of(one.template())).toList();
        return List.of(
                hits(part + ": a contributing case", guesses, contributors, index -> index),
                hits(part + ": a contributing patient", guesses, contributors, patients::get),
                hits(part + ": the template's patient", guesses, templates, patients::get));
    }

    /** √area of the largest structures of each set of classes, then of the body. Sets of classes are hashed. */
    private double[] sizes(LabelMap mask) {
        var parts = new ConnectedComponents(mask.mapped(k -> k == 0 || k == body ? 0 : 1));
        BitSet[] classes =
                Stream.generate(BitSet::new).limit(parts.count() + 1L).toArray(BitSet[]::new);
        IntStream.range(0, mask.size()).forEach(p -> classes[parts.at(p)].set(mask.at(p)));
        double[] sizes = new double[KINDS * SIZES_PER_KIND + 1];
        for (int part = 1; part <= parts.count(); part++) {
            int first = Math.floorMod(classes[part].hashCode(), KINDS) * SIZES_PER_KIND;
            sizes[first] = Math.max(sizes[first], Math.sqrt(parts.area(part)));
            Arrays.sort(sizes, first, first + SIZES_PER_KIND);
        }
        sizes[sizes.length - 1] = Math.sqrt(mask.size() - mask.histogram()[0]);
        return sizes;
    }

    /** The one-hot encoding of the foreground classes as a bit set, which is fast to compare. */
    private static long[] bits(LabelMap mask) {
        long[] bits = new long[(mask.classes() - 1) * mask.size() / Long.SIZE + 1];
        for (int p = 0; p < mask.size(); p++) {
            if (mask.at(p) > 0) {
                int bit = (mask.at(p) - 1) * mask.size() + p;
                bits[bit / Long.SIZE] |= 1L << (bit % Long.SIZE);
            }
        }
        return bits;
    }

    private static double dice(long[] one, long[] other) {
        int both = 0;
        int either = 0;
        for (int i = 0; i < one.length; i++) {
            both += Long.bitCount(one[i] & other[i]);
            either += Long.bitCount(one[i] | other[i]);
        }
        return 2.0 * both / (both + either);
    }

    private static <T> Hits hits(
            String name, List<Integer> guesses, List<Set<Integer>> truths, Function<Integer, T> owner) {
        long correct = 0;
        long anyPair = 0;
        for (int i = 0; i < truths.size(); i++) {
            Set<T> owners = truths.get(i).stream().map(owner).collect(Collectors.toSet());
            correct += owners.contains(owner.apply(guesses.get(i))) ? 1 : 0;
            anyPair += guesses.stream().map(owner).filter(owners::contains).count();
        }
        return new Hits(name, correct, truths.size(), (double) anyPair / truths.size() / truths.size());
    }

    /** Centres the foreground and normalises its spread along each axis. */
    private static LabelMap aligned(LabelMap mask) {
        int width = mask.width();
        int[] foreground =
                IntStream.range(0, mask.size()).filter(p -> mask.at(p) > 0).toArray();
        int[] rows = grid(IntStream.of(foreground).map(p -> p / width));
        int[] columns = grid(IntStream.of(foreground).map(p -> p % width));
        return LabelMap.generate(ALIGNED_SIDE, ALIGNED_SIDE, mask.classes(), p -> {
            int row = rows[p / ALIGNED_SIDE];
            int column = columns[p % ALIGNED_SIDE];
            boolean isInside = row >= 0 && row < mask.height() && column >= 0 && column < width;
            return isInside ? mask.at(row * width + column) : 0;
        });
    }

    private static int[] grid(IntStream coordinates) {
        double[] values = coordinates.asDoubleStream().toArray();
        double mean = StatUtils.mean(values);
        double step = 6 * Math.sqrt(StatUtils.populationVariance(values)) / ALIGNED_SIDE;
        return IntStream.range(0, ALIGNED_SIDE)
                .map(i -> (int) Math.round(mean + step * (i - (ALIGNED_SIDE - 1) / 2.0)))
                .toArray();
    }
}
