package org.asyndgan.generator.algorithm.dataset;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.PatientMinimum;
import org.asyndgan.generator.algorithm.mask.MaskLibrary;
import org.asyndgan.generator.algorithm.mask.SharedCase;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.protocol.PatientCount;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;

/**
 * The real cases that a synthetic data set follows. Every choice counts patients, as the sites report them, and never
 * masks.
 *
 * <p>Cases are volumes if all sites have shared their slice order, or one with enough patients has; otherwise they are
 * single images. Only fully annotated cases are used if they come from enough patients and show every class.
 * Otherwise {@link CompleteMasks} combines the cases.
 *
 * @param bySite a view of the cases of each site that has usable ones, sorted by name
 * @param borrowers the sites with too few usable cases to fill their part of the data set
 * @param areCombined whether partly annotated cases are among them
 * @param patients for each class, the number of patients who have it in these cases, up to the {@link PatientMinimum}
 * @param warnings what follows from a withheld slice order or from partial labels
 */
record RealMasks(
        Map<SiteId, List<CaseMask>> bySite,
        List<SiteId> borrowers,
        boolean areVolumes,
        boolean areCombined,
        List<Integer> patients,
        List<String> warnings) {

    /**
     * Selects the cases of these members.
     *
     * @throws CodedException ADG-311 if a class of their masks would be lost
     */
    static RealMasks of(RunSettings run, MaskLibrary library, Collection<SiteId> sites) {
        Map<SiteId, List<SharedCase>> shared = volumes(run, library, sites);
        List<SiteId> unordered =
                sites.stream().filter(site -> !shared.containsKey(site)).toList();
        boolean areVolumes = !shared.isEmpty()
                && (unordered.isEmpty()
                        || PatientMinimum.isMetBy(
                                count(library, shared.keySet(), 0).shown()));
        if (!areVolumes) {
            sites.forEach(site -> shared.put(site, library.singles(site)));
        }
        List<String> warnings = new ArrayList<>();
        if (run.geometry().asksForVolumes() && !unordered.isEmpty()) {
            warnings.add("Warning: the sites " + unordered + " shared no slice order, so "
                    + (areVolumes
                            ? "their cases have the shapes of " + shared.keySet() + "."
                            : "the data set has unrelated slices instead of volumes."));
        }
        BitSet classes = new BitSet();
        sites.forEach(site -> classes.or(classesOf(library.singles(site))));
        if (areVolumes) {
            requireInVolumes(run, library, classes, shared, unordered);
        }
        return new Selection(run, library, shared, classes).result(sites, areVolumes, warnings);
    }

    /** The volumes of the sites that have shared their slice order. */
    private static Map<SiteId, List<SharedCase>> volumes(
            RunSettings run, MaskLibrary library, Collection<SiteId> sites) {
        Map<SiteId, List<SharedCase>> shared = new TreeMap<>();
        for (SiteId site : run.geometry().asksForVolumes() ? sites : List.<SiteId>of()) {
            List<SharedCase> volumes = library.volumes(site);
            if (volumes.stream().anyMatch(volume -> volume.mask().depth() > 1)) {
                shared.put(site, volumes);
            }
        }
        return shared;
    }

    private static void requireInVolumes(
            RunSettings run,
            MaskLibrary library,
            BitSet classes,
            Map<SiteId, List<SharedCase>> volumes,
            List<SiteId> unordered) {
        BitSet kept = classesOf(LazyList.concat(volumes.values()));
        for (int k : classes.stream().toArray()) {
            List<SiteId> holders = unordered.stream()
                    .filter(site -> classesOf(library.singles(site)).get(k))
                    .toList();
            boolean isScarce = !run.generator().realMasks()
                    && !PatientMinimum.isMetBy(
                            count(library, volumes.keySet(), k).shown());
            // The cases of a site without bodies need none.
            if (k >= run.classLayout().firstLabelled() && !holders.isEmpty() && (isScarce || !kept.get(k))) {
                throw new CodedException(
                        ErrorCode.CLASS_LOST,
                        "The synthetic volumes would lack class " + run.className(k) + ": the sites " + holders
                                + " have it, but withhold their slice order, and fewer than " + PatientMinimum.COUNT
                                + " patients of the other sites have it. Start a new run in which these sites share"
                                + " the order, or one whose --run-file sets image.sliceSpacing to 0, for single slices.");
            }
            if (holders.isEmpty() && !kept.get(k)) {
                throw new CodedException(
                        ErrorCode.CLASS_LOST,
                        "The synthetic volumes would lack class " + run.className(k) + ", which lies between their"
                                + " slices. Start a new run whose --run-file sets image.sliceSpacing below "
                                + run.image().sliceSpacing() + " mm.");
            }
        }
    }

    private static BitSet classesOf(List<SharedCase> cases) {
        BitSet classes = new BitSet();
        cases.forEach(one -> classes.or(one.mask().foregroundClasses()));
        return classes;
    }

    private static PatientCount count(MaskLibrary library, Collection<SiteId> sites, int k) {
        return sites.stream().map(site -> library.patients(site, k)).reduce(PatientCount.NONE, PatientCount::plus);
    }

    /** A view of all cases, site by site. */
    List<CaseMask> all() {
        return LazyList.concat(bySite.values());
    }

    /** The indices of a site's cases in {@link #all}. */
    List<Integer> indicesOf(SiteId site) {
        int first = bySite.keySet().stream()
                .takeWhile(other -> !other.equals(site))
                .mapToInt(other -> bySite.get(other).size())
                .sum();
        return new LazyList<>(bySite.get(site).size(), i -> first + i);
    }

    /** The site of the case with this index in {@link #all}. */
    SiteId siteOf(int index) {
        int end = 0;
        for (SiteId site : bySite.keySet()) {
            end += bySite.get(site).size();
            if (index < end) {
                return site;
            }
        }
        throw new IndexOutOfBoundsException(index);
    }

    /** Fails with ADG-310 if new masks, or one of their classes, would come from too few patients. */
    void requireEnoughPatients(RunSettings run, String advice) {
        if (!PatientMinimum.isMetBy(patients.get(0))) {
            throw new CodedException(
                    ErrorCode.TOO_FEW_MASK_PATIENTS,
                    "New masks need at least " + PatientMinimum.COUNT + " training patients, but the sites "
                            + bySite.keySet() + " have fewer, whose shapes could be recognised. Add"
                            + " patients or sites. " + advice);
        }
        BitSet classes = new BitSet();
        all().forEach(mask -> classes.or(mask.foregroundClasses()));
        Optional<Integer> scarce = classes.stream()
                .filter(k -> !PatientMinimum.isMetBy(patients.get(k)))
                .boxed()
                .findFirst();
        if (scarce.isPresent()) {
            int k = scarce.get();
            int label = run.classLayout().labelIndexOf(k);
            String without = label < 1
                    ? "--image-body=false"
                    : "--label-map " + run.image().labels().get(label) + "=0";
            throw new CodedException(
                    ErrorCode.TOO_FEW_MASK_PATIENTS,
                    "New masks need at least " + PatientMinimum.COUNT + " training patients with class "
                            + run.className(k) + ", but the sites " + bySite.keySet()
                            + " have fewer, whose shapes would be copied or lost. Annotate it in more patients, or start a new"
                            + " run without the class (" + without + "). " + advice);
        }
    }

    /** Decides between the fully annotated cases and combined ones. */
    private record Selection(
            RunSettings run, MaskLibrary library, Map<SiteId, List<SharedCase>> shared, BitSet classes) {

        RealMasks result(Collection<SiteId> sites, boolean areVolumes, List<String> warnings) {
            List<SharedCase> all = LazyList.concat(shared.values());
            List<SharedCase> complete = complete(all);
            boolean isPartial = complete.size() < all.size();
            boolean usesComplete = isPartial && areEnough(complete);
            if (isPartial) {
                warnings.add("Warning: " + complete.size() + " of " + all.size()
                        + " shared cases are fully annotated, so "
                        + (usesComplete
                                ? "all masks of the data set follow these."
                                : "masks combine the structures of different patients, or show them only in part."
                                        + " Look at them before you use the data set."));
            }
            var completion = new CompleteMasks(run, all, lentClasses());
            Map<SiteId, List<CaseMask>> bySite = new TreeMap<>();
            shared.forEach(
                    (site, cases) -> bySite.put(site, completion.of(site, usesComplete ? complete(cases) : cases)));
            bySite.values().removeIf(List::isEmpty);
            List<SiteId> borrowers = sites.stream()
                    .filter(site -> !bySite.containsKey(site)
                            || (bySite.get(site).size() < shared.get(site).size()
                                    && !PatientMinimum.isMetBy(
                                            library.patients(site, 0).complete())))
                    .toList();
            ToIntFunction<PatientCount> used = usesComplete ? PatientCount::complete : PatientCount::shown;
            List<Integer> patients = IntStream.range(0, run.classes())
                    .mapToObj(k -> used.applyAsInt(total(k)))
                    .toList();
            return new RealMasks(bySite, borrowers, areVolumes, isPartial && !usesComplete, patients, warnings);
        }

        private static List<SharedCase> complete(List<SharedCase> cases) {
            return LazyList.filter(cases, one -> one.incomplete().isEmpty());
        }

        private boolean areEnough(List<SharedCase> complete) {
            BitSet shown = classesOf(complete);
            return PatientMinimum.isMetBy(total(0).complete())
                    && classes.stream()
                            .filter(k -> k >= run.classLayout().firstLabelled())
                            .allMatch(k -> shown.get(k) && PatientMinimum.isMetBy(total(k).complete()));
        }

        /** Lending a class that few patients have annotated in full would put their shapes into every mask. */
        private BitSet lentClasses() {
            BitSet lent = new BitSet();
            classes.stream()
                    .filter(k -> total(k).annotated() >= Math.min(PatientMinimum.COUNT, total(k).shown()))
                    .forEach(lent::set);
            return lent;
        }

        private PatientCount total(int k) {
            return count(library, shared.keySet(), k);
        }
    }
}
