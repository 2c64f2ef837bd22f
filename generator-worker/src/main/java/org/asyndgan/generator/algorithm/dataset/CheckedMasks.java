package org.asyndgan.generator.algorithm.dataset;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.mask.MaskComparison;
import org.asyndgan.imaging.mask.MaskLimits;
import org.asyndgan.imaging.mask.MaskMeasures;
import org.asyndgan.imaging.mask.MaskTally;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;

/**
 * Samples one set of new masks, in which every mask is within the {@link MaskLimits} and which as a whole resembles its
 * templates.
 *
 * <p>A mask that fails is sampled again: first from its template, then from others with the same classes, and at last
 * from any. If the whole set is off, masks are exchanged for new ones that bring it closer. Equal arguments give equal
 * masks. Not thread-safe.
 */
final class CheckedMasks {

    private static final int ATTEMPTS_WITH_TEMPLATE = 10;
    private static final int ATTEMPTS_WITH_SAME_CLASSES = 30;

    /** The work ends once it has taken this many attempts per mask, plus the spare ones. */
    private static final int MAX_MEAN_ATTEMPTS = 10;

    private static final int SPARE_ATTEMPTS = 100;
    private static final int MIN_EXCHANGE_ATTEMPTS = 40;
    private static final int REPORTED_FAULTS = 3;

    private final RunSettings run;
    private final Templates templates;
    private final MaskLimits limits;
    private final BiFunction<Integer, Long, CaseMask> model;
    private final IntFunction<SiteId> siteOf;
    private final MaskTally real;
    private final MaskTally made;
    private final Map<String, Integer> faultCounts = new TreeMap<>();
    private final Map<String, String> faultExamples = new TreeMap<>();
    private final Map<SiteId, Integer> attemptsBySite = new TreeMap<>();
    private final Map<SiteId, Integer> failuresBySite = new TreeMap<>();
    private long attempts;

    /** The {@code model} returns a new mask for the index of a template and the number of an attempt. */
    CheckedMasks(
            RunSettings run,
            Templates templates,
            MaskLimits limits,
            BiFunction<Integer, Long, CaseMask> model,
            IntFunction<SiteId> siteOf) {
        this.run = run;
        this.templates = templates;
        this.limits = limits;
        this.model = model;
        this.siteOf = siteOf;
        this.real = new MaskTally(run.classes());
        this.made = new MaskTally(run.classes());
    }

    /**
     * Returns a view of one new mask for each chosen template. Call it once.
     *
     * @param substitutes the templates that may stand in for one whose masks keep failing
     * @param store keeps a mask, and returns what reads it again
     * @param advice what the user can do if there are no good masks
     * @throws CodedException ADG-312 if too many masks fail, or the set does
     */
    List<CaseMask> sample(
            List<Integer> chosen,
            List<Integer> substitutes,
            Function<CaseMask, Supplier<CaseMask>> store,
            MaskProgress progress,
            String advice) {
        List<Supplier<CaseMask>> masks = new ArrayList<>();
        Runnable report = () -> progress.report(masks.size(), chosen.size());
        for (int template : chosen) {
            long budget = SPARE_ATTEMPTS + (long) MAX_MEAN_ATTEMPTS * masks.size();
            Candidate passed = firstThatPasses(template, substitutes, budget, report)
                    .orElseThrow(() -> refusal(
                            "Only " + masks.size() + " of " + attempts + " new masks resemble the real ones",
                            commonFaults(),
                            describeFailuresBySite() + advice));
            real.add(measure(templates.mask(template)));
            made.add(passed.measures());
            masks.add(store.apply(passed.mask()));
        }
        for (int i = 0; i < Math.max(chosen.size(), MIN_EXCHANGE_ATTEMPTS) && made.distanceFrom(real) > 0; i++) {
            report.run();
            int at = i % chosen.size();
            attempt(chosen.get(at))
                    .filter(candidate -> exchangeIfCloser(masks.get(at).get(), candidate))
                    .ifPresent(candidate -> masks.set(at, store.apply(candidate.mask())));
        }
        List<String> faults = made.faults(real, run::className);
        if (!faults.isEmpty()) {
            String rejected = faultCounts.isEmpty()
                    ? ""
                    : "Of " + attempts + " attempts, " + commonFaults().get(0) + ". ";
            String site =
                    "The masks that follow the cases of site " + worstSite(chosen, masks, report) + " differ most. ";
            throw refusal("As a set, the new masks differ from the real ones", faults, site + rejected + advice);
        }
        report.run();
        return new LazyList<>(masks.size(), i -> masks.get(i).get());
    }

    private Optional<Candidate> firstThatPasses(int template, List<Integer> substitutes, long budget, Runnable report) {
        SplittableRandom random = new Seed(attempts).at("substitutes").random();
        int body = run.classLayout().firstLabelled() - 1;
        Optional<Candidate> passed = Optional.empty();
        List<Integer> pool = List.of(template);
        for (int i = 0; passed.isEmpty() && attempts < budget && i < SPARE_ATTEMPTS; i++) {
            report.run();
            if (i == ATTEMPTS_WITH_TEMPLATE) {
                pool = filter(substitutes, other -> templates.classes(other).equals(templates.classes(template)));
            } else if (i == ATTEMPTS_WITH_SAME_CLASSES) {
                // The style of a case decides whether it has a body.
                boolean hasBody = templates.classes(template).get(body);
                pool = filter(substitutes, other -> templates.classes(other).get(body) == hasBody);
            }
            passed = attempt(pool.get(random.nextInt(pool.size())));
        }
        return passed;
    }

    private static List<Integer> filter(List<Integer> cases, Predicate<Integer> isKept) {
        return cases.stream().filter(isKept).toList();
    }

    /** Samples a mask, and returns it if it passes. */
    private Optional<Candidate> attempt(int template) {
        CaseMask mask = model.apply(template, attempts++);
        MaskMeasures measures = measure(mask);
        List<MaskLimits.Fault> faults = limits.faults(measures, measure(templates.mask(template)), run::className);
        attemptsBySite.merge(siteOf.apply(template), 1, Integer::sum);
        failuresBySite.merge(siteOf.apply(template), faults.isEmpty() ? 0 : 1, Integer::sum);
        for (MaskLimits.Fault fault : faults) {
            faultCounts.merge(fault.kind(), 1, Integer::sum);
            faultExamples.put(fault.kind(), fault.example().isEmpty() ? "" : " (such as " + fault.example() + ")");
        }
        return faults.isEmpty() ? Optional.of(new Candidate(mask, measures)) : Optional.empty();
    }

    private boolean exchangeIfCloser(CaseMask current, Candidate candidate) {
        MaskMeasures old = measure(current);
        double before = made.distanceFrom(real);
        made.replace(old, candidate.measures());
        boolean isCloser = made.distanceFrom(real) < before;
        if (!isCloser) {
            made.replace(candidate.measures(), old);
        }
        return isCloser;
    }

    private MaskMeasures measure(CaseMask mask) {
        return MaskMeasures.of(mask, run.image().body());
    }

    private List<String> commonFaults() {
        return faultCounts.keySet().stream()
                .sorted(Comparator.comparing(faultCounts::get).reversed())
                .map(kind -> kind + " in " + faultCounts.get(kind) + faultExamples.get(kind))
                .toList();
    }

    private String describeFailuresBySite() {
        return attemptsBySite.keySet().stream()
                .map(site -> site + " " + failuresBySite.get(site) + " of " + attemptsBySite.get(site))
                .collect(Collectors.joining(", ", "Failed attempts, by the site whose case they followed: ", ". "));
    }

    /** Checks each site's part of the set alone, and returns the site with most faults, or else the largest distance. */
    private SiteId worstSite(List<Integer> chosen, List<Supplier<CaseMask>> masks, Runnable report) {
        Map<SiteId, Part> parts = new TreeMap<>();
        for (int i = 0; i < chosen.size(); i++) {
            report.run();
            Part part = parts.computeIfAbsent(
                    siteOf.apply(chosen.get(i)),
                    site -> new Part(new MaskTally(run.classes()), new MaskTally(run.classes())));
            part.real().add(measure(templates.mask(chosen.get(i))));
            part.made().add(measure(masks.get(i).get()));
        }
        Comparator<Part> byFaults = Comparator.comparingInt(
                part -> part.made().faults(part.real(), run::className).size());
        Comparator<Part> order =
                byFaults.thenComparingDouble(part -> part.made().distanceFrom(part.real()));
        return Collections.max(parts.keySet(), Comparator.comparing(parts::get, order));
    }

    private static CodedException refusal(String what, List<String> faults, String advice) {
        String reasons = faults.stream().limit(REPORTED_FAULTS).collect(Collectors.joining("; "));
        return new CodedException(ErrorCode.MASKS_UNLIKE_REAL, what + ": " + reasons + ". " + advice);
    }

    /** Compares the sampled masks with their templates, in the classes that may be published. */
    List<MaskComparison.Row> comparison(IntPredicate isPublished) {
        return made.comparedWith(real, isPublished);
    }

    private record Part(MaskTally real, MaskTally made) {}

    private record Candidate(CaseMask mask, MaskMeasures measures) {}
}
