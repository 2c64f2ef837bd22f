package org.asyndgan.generator.algorithm.dataset;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Progress;
import org.asyndgan.base.Seed;
import org.asyndgan.generator.algorithm.mask.MaskLibrary;
import org.asyndgan.generator.algorithm.shape.FramedMaskModel;
import org.asyndgan.generator.algorithm.shape.Misfit;
import org.asyndgan.generator.algorithm.shape.OrganChoice;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.FieldOfView;
import org.asyndgan.imaging.mask.MaskComparison;
import org.asyndgan.imaging.mask.MaskLimits;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;

/**
 * Chooses the template and the style of each case of a synthetic data set, and makes its mask.
 *
 * <p>A plan depends only on the run's settings, the sites' masks and their shares, so a restarted generator makes the
 * same one. Not thread-safe.
 */
public final class DatasetPlanner {

    static final int REPORTED_FAULTS = 3;

    private static final String PLAN_AGAIN =
            "repeat your `./asyndgan plan` or `train` command with a new --run and --generator-real-masks";

    private static final Set<ErrorCode> REFUSALS =
            Set.of(ErrorCode.TOO_FEW_MASK_PATIENTS, ErrorCode.CLASS_LOST, ErrorCode.MASKS_UNLIKE_REAL);

    /** The latest rehearsal of this process, until a plan takes it. A local run would otherwise repeat that work. */
    private static final AtomicReference<Rehearsal> REHEARSED = new AtomicReference<>();

    private final RunSettings run;
    private final MaskLibrary library;
    private final MaskProgress progress;
    private List<Object> latestInput = List.of();
    private DatasetPlan latestOrNull;
    private int made;

    public DatasetPlanner(RunSettings run, MaskLibrary library, MaskProgress progress) {
        this.run = run;
        this.library = library;
        this.progress = progress;
    }

    /**
     * Plans the data set, which can take minutes. Returns the latest plan at once if the sites have not changed.
     *
     * @param shares π_j of one or more sites whose masks are frozen in the library
     * @throws CodedException ADG-310 if new masks would come from too few patients, ADG-311 if a class would be lost,
     *     ADG-312 if the new masks do not resemble the real ones
     */
    public DatasetPlan plan(Map<SiteId, Double> shares) {
        Map<SiteId, Double> sorted = new TreeMap<>(shares);
        List<Object> input =
                List.of(sorted, sorted.keySet().stream().map(library::frozenAt).toList());
        if (!input.equals(latestInput)) {
            Layout layout = layout(sorted);
            latestOrNull = run.generator().realMasks()
                    ? unchecked(
                            layout, i -> layout.templates().mask(layout.chosen().get(i)))
                    : withNewMasks(layout);
            latestInput = input;
        }
        return latestOrNull;
    }

    /**
     * Plans the examples of the generator file, whose masks are new even if those of the data set are real. If the sites
     * have allowed real masks and no good new ones can be made, the examples have only bodies and the plan has no limits.
     */
    DatasetPlan examples(Map<SiteId, Double> shares) {
        if (!run.generator().realMasks()) {
            return plan(shares);
        }
        Layout layout = layout(new TreeMap<>(shares));
        try {
            return withNewMasks(layout);
        } catch (CodedException e) {
            if (!REFUSALS.contains(e.code())) {
                throw e;
            }
            var model = reporting(
                    layout, () -> new FramedMaskModel(layout.real().all(), sizes(layout), run, Set.of(), seed()));
            return unchecked(
                    layout,
                    i -> model.sample(layout.chosen().get(i), i)
                            .map(slice -> slice.mapped(
                                    k -> Math.min(k, run.classLayout().firstLabelled() - 1))));
        }
    }

    /**
     * Chooses the organs and judges a few masks as {@link #plan} does, and fails alike, but makes no data set.
     *
     * @param remedy how to start the run with real masks instead, as an imperative phrase
     */
    public OrganChoice rehearse(Map<SiteId, Double> shares, String remedy) {
        Layout layout = layout(new TreeMap<>(shares));
        OrganChoice choice = choose(layout, remedy);
        REHEARSED.set(new Rehearsal(inputOfChoice(layout), choice));
        return choice;
    }

    private List<Object> inputOfChoice(Layout layout) {
        return List.of(run, layout.real().all(), sizes(layout));
    }

    /** Counts the patients and classes of these sites as {@link #plan} does, and fails alike, but makes no masks. */
    public void requireSuitable(Set<SiteId> sites) {
        RealMasks real = RealMasks.of(run, library, sites);
        if (!run.generator().realMasks()) {
            real.requireEnoughPatients(run, advice(PLAN_AGAIN));
        }
    }

    /** Runs a planner's method, and returns its exception if other sites could change the outcome. */
    public static Optional<CodedException> refusalOf(Runnable planning) {
        try {
            planning.run();
            return Optional.empty();
        } catch (CodedException e) {
            if (!REFUSALS.contains(e.code())) {
                throw e;
            }
            return Optional.of(e);
        }
    }

    private DatasetPlan unchecked(Layout layout, IntFunction<CaseMask> mask) {
        List<Integer> chosen = layout.chosen();
        List<CheckedMasks.Mask> masks =
                new LazyList<>(chosen.size(), i -> new CheckedMasks.Mask(mask.apply(i), chosen.get(i)));
        return planOf(layout, masks, List.of(), Optional.empty());
    }

    private DatasetPlan withNewMasks(Layout layout) {
        OrganChoice choice = choose(layout, PLAN_AGAIN);
        var checked = new CheckedMasks(run, layout.templates(), choice.check(), choice.model()::sample);
        List<CheckedMasks.Mask> masks = checked.sample(
                layout.chosen(),
                indices(layout.real().all()),
                library::keep,
                this::report,
                misfits -> worstSite(misfits, layout.real()) + advice(PLAN_AGAIN));
        return planOf(layout, masks, checked.comparison(choice), Optional.of(choice.limits()));
    }

    private OrganChoice choose(Layout layout, String remedy) {
        layout.real().requireEnoughPatients(run, advice(remedy));
        requireEveryClass(layout);
        made = 0;
        OrganChoice choice = Optional.ofNullable(REHEARSED.getAndSet(null))
                .filter(known -> known.input().equals(inputOfChoice(layout)))
                .map(Rehearsal::choice)
                .orElseGet(() ->
                        reporting(layout, () -> OrganChoice.of(layout.real().all(), sizes(layout), run, seed())));
        if (!choice.faults().isEmpty()) {
            String sorting = run.organClasses().isPresent()
                    ? "the organs that --generator-organs names"
                    : "the best choice of organs";
            String faults = choice.faults().stream().limit(REPORTED_FAULTS).collect(Collectors.joining("; "));
            throw new CodedException(
                    ErrorCode.MASKS_UNLIKE_REAL,
                    "No plausible new masks can be made for these labels: with " + sorting + ", " + faults + ". "
                            + worstSite(choice.misfits(), layout.real()) + advice(remedy));
        }
        return choice;
    }

    /** This is no proof, because a new mask also takes shapes from other sites' cases. */
    private static String worstSite(List<Misfit> misfits, RealMasks real) {
        Map<SiteId, Double> bySite = misfits.stream()
                .collect(Collectors.groupingBy(
                        misfit -> real.siteOf(misfit.template()),
                        TreeMap::new,
                        Collectors.averagingDouble(Misfit::amount)));
        SiteId worst =
                Collections.max(bySite.entrySet(), Map.Entry.comparingByValue()).getKey();
        return real.bySite().size() == 1
                ? ""
                : "The masks that follow site " + worst + " fit worst, so look for wrong labels there first. ";
    }

    private static String advice(String remedy) {
        return "To generate images for the real masks instead, as the AsynDGAN paper does, " + remedy
                + ". That data set discloses the training patients' masks: anyone with a patient's scan can tell"
                + " that they took part, and shapes such as teeth or vessels can identify a person. In a federation,"
                + " each site must allow it in its policy (generator.realMasks).";
    }

    private void requireEveryClass(Layout layout) {
        BitSet lost = layout.templates().classesOf(indices(layout.real().all()));
        lost.andNot(layout.templates().classesOf(layout.chosen()));
        lost.clear(0, run.classLayout().firstLabelled());
        if (!lost.isEmpty()) {
            throw new CodedException(
                    ErrorCode.CLASS_LOST,
                    "The " + layout.chosen().size() + " cases of the data set have no room for the classes "
                            + lost.stream().mapToObj(run::className).toList()
                            + ". Start a new run with more --generator-samples.");
        }
    }

    private List<FieldOfView> sizes(Layout layout) {
        return layout.real().bySite().keySet().stream()
                .flatMap(site -> library.sizesByPatient(site).stream())
                .toList();
    }

    private Seed seed() {
        return new Seed(run.seed()).at("release").at("masks");
    }

    /** Shows that work goes on while the real cases are analysed. */
    private <T> T reporting(Layout layout, Supplier<T> analysis) {
        return Progress.observed(
                (unit, done, total) -> report(made, layout.chosen().size()), analysis);
    }

    private void report(int passed, int count) {
        made = passed;
        progress.report(passed, count);
    }

    /** Gives each mask a random orientation and its style. */
    private DatasetPlan planOf(
            Layout layout,
            List<CheckedMasks.Mask> masks,
            List<MaskComparison.Row> comparison,
            Optional<MaskLimits> limits) {
        Seed flips = new Seed(run.seed()).at("mask").at("flip");

        List<DatasetPlan.Case> cases = new LazyList<>(masks.size(), i -> {
            Dihedral flip = run.image().symmetry().sample(flips.at(i).random());
            CheckedMasks.Mask mask = masks.get(i);
            return new DatasetPlan.Case(
                    mask.labels().flipped(flip),
                    style(mask.template(), layout.owners().get(i), layout.real()));
        });
        return new DatasetPlan(
                cases,
                layout.real().areVolumes(),
                new MaskComparison(comparison, layout.real().areCombined()),
                limits,
                layout.real().warnings());
    }

    /** Divides the cases among the sites in proportion to π_j. */
    private Layout layout(Map<SiteId, Double> shares) {
        RealMasks real = RealMasks.of(run, library, shares.keySet());
        Templates templates = new Templates(real.all());
        List<Integer> chosen = new ArrayList<>();
        List<SiteId> owners = new ArrayList<>();
        quotas(shares, real).forEach((site, quota) -> {
            chosen.addAll(templates.choose(
                    candidates(site, real),
                    quota,
                    new Seed(run.seed()).at("mask").at(site.slug())));
            owners.addAll(Collections.nCopies(quota, site));
        });

        return new Layout(real, templates, templates.withEveryClass(chosen, indices(real.all())), owners);
    }

    private static List<Integer> indices(List<CaseMask> cases) {
        return LazyList.indices(cases.size());
    }

    private List<Integer> candidates(SiteId site, RealMasks real) {
        return LazyList.concat(sources(site, real).stream().map(real::indicesOf).toList());
    }

    /** The sites whose cases fill a site's quota: its own, or else all that have bodies if any has. */
    private List<SiteId> sources(SiteId site, RealMasks real) {
        if (!real.borrowers().contains(site)) {
            return List.of(site);
        }
        boolean withBodies = real.bySite().keySet().stream().anyMatch(library::hasBodies);
        return real.bySite().keySet().stream()
                .filter(lender -> library.hasBodies(lender) == withBodies)
                .toList();
    }

    /**
     * A mask keeps its own site's style, because a site's denoiser has seen no other site's masks, and generates poor
     * images for them. Borrowed masks get the borrower's style, unless that needs bodies and they have none.
     */
    private SiteId style(int template, SiteId owner, RealMasks real) {
        SiteId source = real.siteOf(template);
        boolean fitsOwner = library.hasBodies(source) || !library.hasBodies(owner);
        return real.borrowers().contains(owner) && fitsOwner ? owner : source;
    }

    /** The number of cases of each site. */
    private Map<SiteId, Integer> quotas(Map<SiteId, Double> shares, RealMasks real) {
        int images = shares.keySet().stream().mapToInt(library::count).sum();
        long samples = run.samples(real.areVolumes() ? images / run.image().views() : images);
        Map<SiteId, Integer> quotas = new TreeMap<>();
        double casesSoFar = 0;
        for (SiteId site : shares.keySet()) {
            long start = Math.round(casesSoFar);
            casesSoFar += shares.get(site) * samples / (real.areVolumes() ? meanDepth(site, real) : 1);
            quotas.put(site, (int) Math.max(real.areVolumes() ? 1 : 0, Math.round(casesSoFar) - start));
        }
        return quotas;
    }

    private double meanDepth(SiteId site, RealMasks real) {
        return sources(site, real).stream()
                .flatMap(source -> real.bySite().get(source).stream())
                .mapToInt(CaseMask::depth)
                .average()
                .orElseThrow();
    }

    /** The template, as an index into all real cases, of each synthetic case, and the site to whose quota it counts. */
    private record Layout(RealMasks real, Templates templates, List<Integer> chosen, List<SiteId> owners) {}

    private record Rehearsal(List<Object> input, OrganChoice choice) {}
}
