package org.asyndgan.imaging.inspect;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.ChannelLimit;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.PatientMinimum;
import org.asyndgan.imaging.image.Augmentation;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.problem.DatasetException;
import org.asyndgan.imaging.profile.ClassProfile;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.imaging.volume.Plane;

/**
 * The profiles of all sites, and what they have in common: the only source of a run's data settings.
 *
 * <p>Nothing depends on the sites' names or order. Where they disagree, the one with the most training cases decides.
 */
public final class DataProfile {

    private final Map<String, SiteProfile> sites;
    private final List<SiteProfile> ranked;

    /** The sites with training cases, or all if there are none. */
    private final List<SiteProfile> training;

    /** Combines the profiles of one or more sites, by name. */
    public DataProfile(Map<String, SiteProfile> sites) {
        this.sites = Collections.unmodifiableMap(new TreeMap<>(sites));
        this.ranked = sites.values().stream()
                .sorted(Comparator.comparingInt(SiteProfile::trainingCases)
                        .reversed()
                        .thenComparing(SiteProfile::toString))
                .toList();
        this.training = ranked.stream()
                .filter(site -> site.trainingCases() > 0 || ranked.get(0).trainingCases() == 0)
                .toList();
    }

    /** The profiles, sorted by site name. */
    public Map<String, SiteProfile> sites() {
        return sites;
    }

    List<SiteProfile> training() {
        return training;
    }

    /** The number of sites that train. */
    public int trainingSites() {
        return training.size();
    }

    public long trainingPatients() {
        return training.stream().mapToLong(SiteProfile::patients).sum();
    }

    /** The number of annotated pictures or slices in all training cases. */
    public long trainingImages() {
        return training.stream().mapToLong(SiteProfile::trainingImages).sum();
    }

    /**
     * Checks that the classes and channels fit into one run.
     *
     * @param where completes "The labels", such as "under /data"
     * @throws DatasetException ADG-214 if there is no foreground or too many classes, ADG-210 for too many channels
     */
    public void requireWithinLimits(String where) {
        SortedSet<Integer> values = labelValues();
        if (values.stream().noneMatch(value -> value > 0)) {
            throw new DatasetException(
                    ErrorCode.LABELS_UNUSABLE,
                    "The labels " + where + " contain only the value 0, the background. At least one"
                            + " label must contain a foreground value.");
        }
        if (values.tailSet(1).size() >= LabelMap.MAX_CLASSES) {
            throw new DatasetException(
                    ErrorCode.LABELS_UNUSABLE,
                    "The labels " + where + " contain " + values.size() + " different values"
                            + (values.contains(0) ? "" : " besides 0") + ", but each value is a class and the limit is "
                            + LabelMap.MAX_CLASSES
                            + ". Use the same values for the same classes at all sites; --label-map can remap a site's"
                            + " values.");
        }
        if (channels().size() > ChannelLimit.MAX) {
            throw new DatasetException(
                    ErrorCode.CHANNEL_MISMATCH,
                    "The sites " + where + " have the channels " + Modality.names(channels()) + ", but the limit is "
                            + ChannelLimit.MAX + ". Use the same names at all sites.");
        }
    }

    /** Fails with ADG-210 if a channel is in Hounsfield units in only some cases, or its ranges suggest two units. */
    public void requireSameUnits() {
        List<Modality> all = channels();
        for (Modality wanted : all) {
            Predicate<Modality> isOdd = own -> Channels.find(own.name(), all).equals(Optional.of(wanted))
                    && ((wanted.isCt() && !own.isCt()) || wanted.differsInUnit(own));
            List<String> odd = sites.keySet().stream()
                    .filter(name -> sites.get(name).channels().each().anyMatch(isOdd))
                    .toList();
            if (!odd.isEmpty()) {
                String flag = all.stream()
                        .map(one -> one.equals(wanted) ? one.name() + ":percentile" : one.toString())
                        .collect(Collectors.joining(","));
                String cause = wanted.isCt()
                        ? " is not in Hounsfield units, unlike in the others. They may have an offset such as 1024, or be windowed or z-scored."
                        : " has far smaller values than in the others, as with SUV and Bq/ml.";
                throw new DatasetException(
                        ErrorCode.CHANNEL_MISMATCH,
                        "In cases of " + SiteComparison.named(odd) + ", channel " + wanted.name() + cause
                                + " Convert all cases to one unit, or give up the fixed scale with --image-channels "
                                + flag + ".");
            }
        }
    }

    private SortedSet<Integer> labelValues() {
        return ranked.stream().flatMap(site -> site.labels().stream()).collect(Collectors.toCollection(TreeSet::new));
    }

    /** All label values that occur at any site, and 0. */
    public ClassTable classes() {
        return ClassTable.of(labelValues()).named(classNames());
    }

    Map<Integer, String> classNames() {
        Map<Integer, String> names = new TreeMap<>();
        ranked.forEach(site -> site.classNames().forEach(names::putIfAbsent));
        return names;
    }

    /** For each site, the moves of its label values after which every class name has one value of its own. */
    Map<String, Map<Integer, Integer>> renumbering() {
        Set<Integer> used = labelValues();
        used.addAll(classNames().keySet());
        Map<Integer, String> agreed = new TreeMap<>();
        Map<String, Map<Integer, Integer>> bySite = new TreeMap<>();
        // The site that names the most classes keeps its values.
        Comparator<SiteProfile> order = Comparator.comparingInt(
                        (SiteProfile site) -> -site.classNames().size())
                .thenComparingInt(ranked::indexOf);
        for (String site : sites.keySet().stream()
                .sorted(Comparator.comparing(sites::get, order))
                .toList()) {
            Map<Integer, String> earlier = new TreeMap<>(agreed);
            Map<Integer, Integer> moves = new TreeMap<>();
            new TreeMap<>(sites.get(site).classNames()).tailMap(1).forEach((value, name) -> {
                int free = IntStream.iterate(1, v -> v + 1)
                        .filter(v -> !used.contains(v))
                        .findFirst()
                        .orElseThrow();
                int target = earlier.keySet().stream()
                        .filter(other -> ClassTable.areOneClass(name, earlier.get(other)))
                        .min(Comparator.comparingInt(other -> Math.abs(other - value)))
                        .orElse(earlier.containsKey(value) ? free : value);
                agreed.putIfAbsent(target, name);
                used.add(target);
                if (target != value) {
                    moves.put(value, target);
                }
            });
            bySite.put(site, moves);
        }
        return bySite;
    }

    /** The label values that occur in each region, by name. */
    public Map<String, List<Integer>> regions() {
        Set<Integer> found = labelValues();
        Map<String, List<Integer>> regions = new LinkedHashMap<>();
        ranked.forEach(site -> site.regions().forEach(regions::putIfAbsent));
        regions.replaceAll((name, values) ->
                values.stream().filter(found::contains).distinct().toList());
        regions.values().removeIf(List::isEmpty);
        return regions;
    }

    /** The channels of all cases, with the normalisation that suits them. */
    public List<Modality> channels() {
        return merged().all();
    }

    /** Whether some cases lack a channel that others have. */
    public boolean lacksChannels() {
        return merged().areIncomplete();
    }

    Channels merged() {
        return new Channels(
                ranked.stream().flatMap(site -> site.channelSets().stream()).toList(), grid().plane());
    }

    /** The planes of all cases, including the held-out ones. */
    Set<Plane> planes() {
        return ranked.stream().flatMap(site -> site.planes().stream()).collect(Collectors.toSet());
    }

    /** The geometry of all sites. A value of a site with very few patients is averaged with those of other sites. */
    public Grid grid() {
        List<Grid> byPatient = training.stream()
                .flatMap(site ->
                        Collections.nCopies(Math.min(site.patients(), PatientMinimum.COUNT), site.grid()).stream())
                .toList();
        return Grid.pooled(training.stream().map(SiteProfile::grid).toList()).averagedOver(byPatient);
    }

    /** The smallest {@link ClassProfile#width} that five patients of a site have, as a fraction of its field of view; 1 if none is known. */
    public double relativeWidthOfThinnestClass() {
        return training.stream()
                .flatMapToDouble(site -> site.classes().values().stream()
                        .filter(one -> PatientMinimum.isMetBy(one.patients()))
                        .mapToDouble(one -> one.width().mean() / site.grid().fieldOfView()))
                .min()
                .orElse(1);
    }

    /** Whether some site's volumes show air around a body, and no site's labels lie in that air. */
    public boolean hasBodiesInAir() {
        return !training.stream().allMatch(SiteProfile::filledWithTissue)
                && training.stream().noneMatch(SiteProfile::labelsInAir);
    }

    /** The augmentation that keeps the images' orientation realistic and each class on its side. */
    public Augmentation symmetry() {
        Augmentation upright = OrientationEvidence.symmetryOf(
                training.stream().map(SiteProfile::uprightness).toList());
        Plane plane = grid().plane();
        Augmentation anatomical = plane == Plane.NONE
                ? Augmentation.DIHEDRAL
                : plane == Plane.SAGITTAL ? Augmentation.NONE : Augmentation.MIRROR;
        return Collections.min(List.of(upright, anatomical, symmetryLimit()));
    }

    /** The strongest augmentation that keeps each class on its side. */
    public Augmentation symmetryLimit() {
        return Laterality.limit(training.stream().map(SiteProfile::laterality).toList(), trainingPatients());
    }
}
