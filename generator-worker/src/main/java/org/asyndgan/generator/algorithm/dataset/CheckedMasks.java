package org.asyndgan.generator.algorithm.dataset;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Parallel;
import org.asyndgan.base.Seed;
import org.asyndgan.generator.algorithm.shape.MaskCheck;
import org.asyndgan.generator.algorithm.shape.Misfit;
import org.asyndgan.generator.algorithm.shape.OrganChoice;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.mask.MaskComparison;
import org.asyndgan.imaging.mask.MaskTally;
import org.asyndgan.protocol.RunSettings;

/**
 * Samples one set of new masks that each pass their {@link MaskCheck}.
 *
 * <p>A mask that fails is sampled again: first from its template, then from others with the same classes, and at last
 * from any. Equal arguments give equal masks. Not thread-safe.
 */
final class CheckedMasks {
    private static final int ATTEMPTS_WITH_TEMPLATE = 10;
    private static final int ATTEMPTS_WITH_SAME_CLASSES = 30;

    /** The work ends once it has taken this many attempts per mask, plus the spare ones. */
    private static final int MAX_MEAN_ATTEMPTS = 10;

    private static final int SPARE_ATTEMPTS = 100;

    /** A class must remain in this share of the cases that should have it. */
    private static final double MIN_KEPT = 0.75;

    private final RunSettings run;
    private final Templates templates;
    private final MaskCheck check;
    private final BiFunction<Integer, Long, CaseMask> model;
    private final MaskTally real;
    private final MaskTally made;
    private final Map<String, Integer> faultCounts = new TreeMap<>();
    private final List<Misfit> misfits = new ArrayList<>();
    private long attempts;

    /** The {@code model} returns a new mask for the index of a template and the number of an attempt. */
    CheckedMasks(RunSettings run, Templates templates, MaskCheck check, BiFunction<Integer, Long, CaseMask> model) {
        this.run = run;
        this.templates = templates;
        this.check = check;
        this.model = model;
        this.real = new MaskTally(run.classes());
        this.made = new MaskTally(run.classes());
    }

    /**
     * Returns a view of one new mask for each chosen template. Call it once.
     *
     * @param substitutes the templates that may stand in for one whose masks keep failing
     * @param store keeps a mask, and returns what reads it again
     * @param advice what the user can do if there are no good masks, given all attempts
     * @throws CodedException ADG-312 if too many masks fail
     */
    List<Mask> sample(
            List<Integer> chosen,
            List<Integer> substitutes,
            Function<CaseMask, Supplier<CaseMask>> store,
            MaskProgress progress,
            Function<List<Misfit>, String> advice) {
        List<Supplier<CaseMask>> masks = new ArrayList<>();
        List<Integer> followed = new ArrayList<>();
        progress.report(0, chosen.size());
        Parallel.forEachWhile(
                LazyList.indices(chosen.size()),
                Parallel.threads(),
                number -> search(number, chosen.get(number), substitutes),
                (number, search) -> {
                    Mask passed = count(search, SPARE_ATTEMPTS + (long) MAX_MEAN_ATTEMPTS * number)
                            .orElseThrow(() -> refusal("Only " + number + " of " + attempts + " new masks", advice));
                    masks.add(store.apply(passed.labels()));
                    followed.add(passed.template());
                    progress.report(masks.size(), chosen.size());
                    return true;
                });
        for (int k = 1; k < run.classes(); k++) {
            if (made.count(k) < MIN_KEPT * real.count(k)) {
                throw refusal("Too few new masks with class " + run.className(k), advice);
            }
        }
        return new LazyList<>(masks.size(), i -> new Mask(masks.get(i).get(), followed.get(i)));
    }

    /** Samples the mask with this number until one passes. It changes no field, and so may run on any thread. */
    private Search search(int number, int template, List<Integer> substitutes) {
        SplittableRandom random = new Seed(number).at("substitutes").random();
        List<Integer> pool = List.of(template);
        List<Attempt> tried = new ArrayList<>();
        CaseMask mask;
        do {
            if (tried.size() == ATTEMPTS_WITH_TEMPLATE) {
                pool = substitutes.stream()
                        .filter(other -> templates.classes(other).equals(templates.classes(template)))
                        .toList();
            } else if (tried.size() == ATTEMPTS_WITH_SAME_CLASSES) {
                pool = substitutes;
            }
            int followed = pool.get(random.nextInt(pool.size()));
            mask = model.apply(followed, (long) number * SPARE_ATTEMPTS + tried.size());
            tried.add(new Attempt(followed, check.applyWithBody(mask, followed)));
        } while (!tried.getLast().result().faults().isEmpty() && tried.size() < SPARE_ATTEMPTS);
        return new Search(tried, mask);
    }

    /** Adds a search to the tallies. Returns its mask, if that has passed before all searches have used up the budget. */
    private Optional<Mask> count(Search search, long budget) {
        for (Attempt attempt : search.attempts()) {
            if (attempts >= budget) {
                break;
            }
            attempts++;
            List<String> faults = attempt.result().faults();
            misfits.add(new Misfit(attempt.template(), faults.size()));
            faults.forEach(fault -> faultCounts.merge(fault, 1, Integer::sum));
            if (faults.isEmpty()) {
                real.add(search.attempts().get(0).result().real());
                made.add(attempt.result().made());
                return Optional.of(new Mask(search.last(), attempt.template()));
            }
        }
        return Optional.empty();
    }

    private CodedException refusal(String subject, Function<List<Misfit>, String> advice) {
        String faults = faultCounts.keySet().stream()
                .sorted(Comparator.comparing(faultCounts::get).reversed())
                .limit(DatasetPlanner.REPORTED_FAULTS)
                .map(fault -> fault + " in " + faultCounts.get(fault))
                .collect(Collectors.joining("; "));
        return new CodedException(
                ErrorCode.MASKS_UNLIKE_REAL,
                subject + " resemble the real ones: " + faults + ". " + advice.apply(misfits));
    }

    /** Compares the sampled masks with the chosen templates, in each class that those have. */
    List<MaskComparison.Row> comparison(OrganChoice choice) {
        return IntStream.range(1, run.classes())
                .filter(k -> real.count(k) > 0)
                .mapToObj(k -> new MaskComparison.Row(
                        k,
                        real.summary(k),
                        made.summary(k),
                        choice.organs().contains(k),
                        Math.rint(100 * choice.scores().getOrDefault(k, 0.0)) / 100))
                .toList();
    }

    /** A mask, and the index of the template that it follows, which decides its style. */
    record Mask(CaseMask labels, int template) {}

    private record Attempt(int template, MaskCheck.Result result) {}

    /** The attempts at one mask, of which the first follows the chosen template, and the mask of the last. */
    private record Search(List<Attempt> attempts, CaseMask last) {}
}
