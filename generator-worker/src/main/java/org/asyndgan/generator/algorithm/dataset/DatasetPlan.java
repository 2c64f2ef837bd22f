package org.asyndgan.generator.algorithm.dataset;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Seed;
import org.asyndgan.generator.algorithm.mask.FramedMaskModel;
import org.asyndgan.generator.algorithm.mask.MaskLibrary;
import org.asyndgan.generator.algorithm.mask.SharedCase;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.mask.MaskComparison;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteId;

/**
 * The mask and the style of each case of a synthetic data set. They do not depend on the generator's weights.
 *
 * <p>Cases are volumes if enough sites have shared their slice order, and otherwise single images.
 */
public final class DatasetPlan {

    /** With fewer volumes, a site does not supply the shapes for others. */
    private static final int MIN_LENT_VOLUMES = 5;

    private final RunSettings run;
    private final MaskLibrary library;
    private final Map<SiteId, List<CaseMask>> real = new TreeMap<>();
    private final boolean hasVolumes;
    private final List<Template> templates = new ArrayList<>();
    private final List<SiteId> styles = new ArrayList<>();
    private final List<CaseMask> masks;
    private final List<String> warnings = new ArrayList<>();

    /** Builds all masks, and calls {@code progress} after each new one. */
    DatasetPlan(RunSettings run, MaskLibrary library, Map<SiteId, Double> shares, Runnable progress) {
        this.run = run;
        this.library = library;
        Map<SiteId, List<SharedCase>> shared = new TreeMap<>();
        for (SiteId site : shares.keySet()) {
            List<SharedCase> volumes = run.asksForVolumes() ? library.volumes(site) : List.of();
            shared.put(site, volumes.stream().anyMatch(volume -> volume.mask().depth() > 1) ? volumes : List.of());
        }
        List<SiteId> unordered = shared.keySet().stream()
                .filter(site -> shared.get(site).isEmpty())
                .toList();
        this.hasVolumes = !shared.isEmpty()
                && (unordered.isEmpty()
                        || shared.values().stream().anyMatch(cases -> cases.size() >= MIN_LENT_VOLUMES));
        if (!hasVolumes) {
            shared.replaceAll((site, none) -> library.singles(site));
        }
        var complete = new CompleteMasks(run, shared);
        shared.keySet().forEach(site -> real.put(site, complete.of(site)));
        complete.warning().ifPresent(warnings::add);
        if (run.asksForVolumes() && !unordered.isEmpty()) {
            warnings.add("Warning: the sites " + unordered + " shared no slice order, so "
                    + (hasVolumes
                            ? "their cases have the shapes of "
                                    + lenders().stream().map(SiteId::slug).collect(Collectors.joining(", "))
                            : "the data set has unrelated slices instead of volumes")
                    + ".");
        }
        plan(quotas(shares));
        this.masks =
                run.generator().realMasks() || templates.isEmpty() ? templateMasks() : library.keep(newMasks(progress));
    }

    /** Returns the plan of a run in which all these sites take part to the end. */
    public static DatasetPlan of(RunSettings run, Map<SiteId, List<SharedMask>> sites) {
        MaskLibrary library = new MaskLibrary(run);
        Map<SiteId, Integer> images = new TreeMap<>();
        sites.forEach((site, shared) -> {
            for (int offset = 0; offset < shared.size(); offset++) {
                library.add(shared.get(offset), offset);
            }
            library.freeze(site, shared.size());
            images.put(site, shared.size() / run.image().views());
        });
        return new DatasetPlan(run, library, run.weighting().weigh(images), () -> {});
    }

    /** The masks of the cases, with the body class. */
    public List<CaseMask> masks() {
        return masks;
    }

    /** Says what follows from a withheld slice order or from partial labels. */
    List<String> warnings() {
        return warnings;
    }

    boolean hasVolumes() {
        return hasVolumes;
    }

    /** The site whose style a case has. */
    public SiteId style(int index) {
        return styles.get(index);
    }

    /** Compares the new masks with the real ones that were their templates. */
    public MaskComparison comparison() {
        if (run.generator().realMasks() || masks.isEmpty()) {
            return MaskComparison.NONE;
        }
        return MaskComparison.of(templateMasks(), masks);
    }

    private List<CaseMask> templateMasks() {
        return new LazyList<>(templates.size(), i -> realMask(templates.get(i))
                .flipped(templates.get(i).flip()));
    }

    /** Returns a view that builds a new mask for each case, even if the data set has the real ones. */
    List<CaseMask> newMasks(Runnable progress) {
        List<Template> all = new ArrayList<>();
        Map<SiteId, Integer> firstOfSite = new TreeMap<>();
        real.forEach((site, cases) -> {
            firstOfSite.put(site, all.size());
            IntStream.range(0, cases.size()).forEach(i -> all.add(new Template(site, i, new Dihedral(0))));
        });
        var model = new FramedMaskModel(
                new LazyList<>(all.size(), i -> {
                    progress.run();
                    return realMask(all.get(i));
                }),
                run,
                new Seed(run.seed()).at("release").at("masks"));
        return new LazyList<>(templates.size(), number -> {
            Template template = templates.get(number);
            progress.run();
            return model.sample(firstOfSite.get(template.site()) + template.index(), number)
                    .flipped(template.flip());
        });
    }

    private CaseMask realMask(Template template) {
        return real.get(template.site()).get(template.index());
    }

    /**
     * Divides the cases among the sites in proportion to π_j. A mask keeps its own site's style, because a site's
     * denoiser has seen no other site's masks, and draws poor images for them.
     */
    private void plan(Map<SiteId, Integer> quotas) {
        quotas.forEach((site, quota) -> {
            if (real.get(site).isEmpty()) {
                borrow(site, quota);
            } else {
                templates.addAll(choose(site, quota, site));
                styles.addAll(Collections.nCopies(quota, site));
            }
        });
    }

    /** Gives a site without usable masks the shapes of others. Its style can only be used if they have bodies like its own. */
    private void borrow(SiteId site, int count) {
        int remaining = count;
        int cases =
                lenders().stream().mapToInt(lender -> real.get(lender).size()).sum();
        for (SiteId lender : lenders()) {
            int lent = (int) ((long) remaining * real.get(lender).size() / cases);
            templates.addAll(choose(lender, lent, site));
            styles.addAll(
                    Collections.nCopies(lent, library.hasBodies(site) && !library.hasBodies(lender) ? lender : site));
            remaining -= lent;
            cases -= real.get(lender).size();
        }
    }

    /** The sites with enough cases, preferably with bodies. */
    private List<SiteId> lenders() {
        Comparator<SiteId> suitability = Comparator.comparing(
                        (SiteId site) -> Math.min(real.get(site).size(), MIN_LENT_VOLUMES))
                .thenComparing(library::hasBodies);
        SiteId best = Collections.max(real.keySet(), suitability);
        return real.keySet().stream()
                .filter(site -> suitability.compare(site, best) == 0)
                .toList();
    }

    /** Takes a site's cases in a random order and orientation, each once per round. */
    private List<Template> choose(SiteId site, int count, SiteId forSite) {
        Seed seed = new Seed(run.seed()).at("mask").at(forSite.slug());
        List<Template> chosen = new ArrayList<>();
        for (int round = 0; chosen.size() < count; round++) {
            for (int index : seed.at(round).permutation(real.get(site).size())) {
                chosen.add(new Template(
                        site,
                        index,
                        run.image()
                                .symmetry()
                                .sample(seed.at("flip").at(chosen.size()).random())));
            }
        }
        return chosen.subList(0, count);
    }

    /** The number of cases of each site. */
    private Map<SiteId, Integer> quotas(Map<SiteId, Double> shares) {
        int images = shares.keySet().stream().mapToInt(library::count).sum();
        long samples = run.samples(hasVolumes ? images / run.image().views() : images);
        Map<SiteId, Integer> quotas = new TreeMap<>();
        double casesSoFar = 0;
        for (SiteId site : shares.keySet()) {
            long start = Math.round(casesSoFar);
            casesSoFar += shares.get(site)
                    * samples
                    / (hasVolumes ? meanDepth(real.get(site).isEmpty() ? lenders() : List.of(site)) : 1);
            quotas.put(site, (int) Math.max(hasVolumes ? 1 : 0, Math.round(casesSoFar) - start));
        }
        return quotas;
    }

    private double meanDepth(List<SiteId> sites) {
        return sites.stream()
                .flatMap(site -> real.get(site).stream())
                .mapToInt(CaseMask::depth)
                .average()
                .orElseThrow();
    }

    /** A real case that a synthetic one follows, and its orientation. */
    private record Template(SiteId site, int index, Dihedral flip) {}
}
