package org.asyndgan.imaging.inspect;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.asyndgan.base.PatientMinimum;
import org.asyndgan.imaging.image.Box;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.problem.Warning;
import org.asyndgan.imaging.problem.WarningCode;
import org.asyndgan.imaging.profile.ClassProfile;
import org.asyndgan.imaging.profile.ClassProfileText;
import org.asyndgan.imaging.profile.RunProfile;
import org.asyndgan.imaging.scan.Scan;

/** Compares data with a run, as {@code inspect} compares two sites, wherever it meets the run, its data set or one of its networks. */
public record Conventions(RunProfile run) {

    /** The mean distance of its organs from which a mask is reported. It is low, because a network draws organs more regular than they are. */
    private static final double FAR = 6;

    /** The distance of a missing organ, and the most that any one counts. */
    private static final double MISSING = 3 * FAR;

    /** A mask is expected to have a class if this share of the training patients has it. */
    private static final double NEARLY_ALL = 0.95;

    /**
     * Returns the lines of a run file that describe each class which five training patients of some site have.
     *
     * <p>If sites contradict each other, only one side is described. A mean of both would vary so much that it fits either.
     */
    public List<String> describe(DataProfile data) {
        Map<Integer, List<ClassProfile>> bySite = new TreeMap<>();
        for (SiteProfile site : consistent(data.training())) {
            publishable(site)
                    .forEach((value, one) -> bySite.computeIfAbsent(value, first -> new ArrayList<>())
                            .add(one));
        }
        Map<Integer, ClassProfile> pooled = new TreeMap<>();
        bySite.forEach((value, sites) -> pooled.put(value, ClassProfile.pooled(sites)));
        return ClassProfileText.format(pooled, value -> isOptional(value, data.training()));
    }

    /** A site that declares the class as unlabelled does not know who has it. */
    private static boolean isOptional(int value, List<SiteProfile> sites) {
        long all = 0;
        long having = 0;
        for (SiteProfile site : sites) {
            if (!site.mapping().hosts().containsKey(value)) {
                all += site.patients();
                having += site.classes().containsKey(value)
                        ? site.classes().get(value).patients()
                        : 0;
            }
        }
        return having < NEARLY_ALL * all;
    }

    /** Returns sites of which none contradicts another. It prefers those that contradict the fewest, and then the earlier. */
    private List<SiteProfile> consistent(List<SiteProfile> sites) {
        Map<SiteProfile, List<SiteProfile>> opponents = new HashMap<>();
        for (SiteProfile site : sites) {
            opponents.computeIfAbsent(site, one -> opponentsOf(one, sites));
        }
        List<SiteProfile> candidates = new ArrayList<>(sites);
        candidates.sort(Comparator.comparingInt(site -> opponents.get(site).size()));
        List<SiteProfile> consistent = new ArrayList<>();
        for (SiteProfile site : candidates) {
            if (Collections.disjoint(consistent, opponents.get(site))) {
                consistent.add(site);
            }
        }
        return consistent;
    }

    private List<SiteProfile> opponentsOf(SiteProfile site, List<SiteProfile> sites) {
        return sites.stream()
                .filter(other -> contradicts(site, other) || contradicts(other, site))
                .toList();
    }

    private boolean contradicts(SiteProfile site, SiteProfile other) {
        var pair = new SitePair(
                moves -> "",
                publishable(site),
                publishable(other),
                run.classes().names());
        if (run.settings().hasVolumes()) {
            pair.compareViews(site.grid().fieldOfView(), other.grid().fieldOfView());
        }
        return pair.differences().stream()
                .anyMatch(difference -> difference.code().isSerious());
    }

    private Map<Integer, ClassProfile> publishable(SiteProfile site) {
        Map<Integer, ClassProfile> own = measured(site);
        own.keySet().retainAll(run.classes().values());
        own.values().removeIf(one -> !PatientMinimum.isMetBy(one.patients()));
        return own;
    }

    private Map<Integer, ClassProfile> measured(SiteProfile site) {
        Map<Integer, ClassProfile> own = site.classesIn(run.settings().channels());
        if (!run.settings().hasVolumes()) {
            own.replaceAll(
                    (value, one) -> one.scaled(run.sourcePixels() / ProfileChecks.pixel(site.grid(), run.settings())));
        }
        return own;
    }

    /** Returns how each site differs from the run, with a remedy. The warnings name no file or patient. */
    public List<Warning> compare(DataProfile data) {
        List<Warning> warnings = new ArrayList<>();
        data.sites().forEach((name, site) -> {
            var pair = new SitePair(
                    moves -> site.mapping().adviceToMove(name, moves),
                    measured(site),
                    run.usual(),
                    run.classes().names());
            if (run.settings().hasVolumes() && site.grid().hasVolumes()) {
                pair.compareViews(
                        site.grid().fieldOfView(),
                        run.settings().imageSize() * run.settings().spacing());
            }
            pair.differences()
                    .forEach(difference -> warnings.add(new Warning(
                            difference.code(),
                            "Site " + name + " differs from the sites of the run: " + advice(difference, site))));
        });
        return warnings;
    }

    /** If the names of the classes agree, a label map would only make them disagree. */
    private String advice(SitePair.Difference difference, SiteProfile site) {
        boolean areNamedAlike = difference.code() == WarningCode.SWAPPED_LABELS
                && difference.classes().stream()
                        .allMatch(value -> site.classNames().containsKey(value)
                                && ClassTable.areOneClass(
                                        site.classNames().get(value),
                                        run.classes().names().getOrDefault(value, "")));
        String text = areNamedAlike
                ? "its values " + difference.classes()
                        + " have the run's names, but look like other classes. Check on the contact sheet of `asyndgan inspect` that its names and its orientation are right."
                : difference.text();
        return text
                + (difference.code().isSerious()
                        ? " If its data is right, tell the centre, because the run may be wrong."
                        : "");
    }

    /**
     * Names the organs that a predicted mask lacks, or has at an unusual size, place or intensity. A picture may be any slice of an
     * organ, so only the place counts there.
     *
     * @param mask class indices on the scan's grid, [slices · H, W]
     * @param view the part of the slices that the training images show
     */
    public List<String> unusualOrgans(Scan scan, LabelMap mask, Box view) {
        Map<Integer, ClassSums> sums =
                ClassSums.of(scan, p -> run.classes().values().get(mask.at(p)), scan.suggestedChannels());
        sums.replaceAll((_, one) -> one.within(view, scan.height(), scan.width()));
        return unusualOrgans(sums, scan.slices());
    }

    /** The same for a mask of this many slices that is measured already, by label value. */
    public List<String> unusualOrgans(Map<Integer, ClassSums> mask, int slices) {
        Map<Integer, ClassProfile> found = ClassSums.profiles(List.of(mask));
        boolean isWhole = run.settings().hasVolumes() && slices > 1;
        Map<String, Double> distances = new LinkedHashMap<>();
        for (int k = 1; k < run.classes().classes(); k++) {
            int value = run.classes().values().get(k);
            ClassProfile organ = run.usual().get(value);
            ClassProfile own = found.get(value);
            boolean isOrgan =
                    organ != null && organ.variesLittle() && !run.optional().contains(value);
            if (isOrgan && (own != null || isWhole)) {
                distances.put(
                        run.classes().name(k),
                        own == null ? MISSING : Math.min(MISSING, distance(own.varyingLike(organ), organ, isWhole)));
            }
        }
        // A disease may change one organ, but a wrong header changes all.
        double mean = distances.values().stream()
                .mapToDouble(Double::doubleValue)
                .average()
                .orElse(0);

        distances.values().removeIf(distance -> distance < FAR);
        return mean < FAR ? List.of() : List.copyOf(distances.keySet());
    }

    /** A network may draw an organ of the usual size where there is none, which only its intensity reveals. */
    private static double distance(ClassProfile own, ClassProfile organ, boolean isWhole) {
        return isWhole ? own.distance(organ) : own.positionDistance(organ);
    }
}
