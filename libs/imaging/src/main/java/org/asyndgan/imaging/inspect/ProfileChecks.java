package org.asyndgan.imaging.inspect;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.asyndgan.base.PatientMinimum;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.names.Names;
import org.asyndgan.imaging.problem.Warning;
import org.asyndgan.imaging.problem.WarningCode;
import org.asyndgan.imaging.profile.ClassProfile;
import org.asyndgan.imaging.profile.Measure;
import org.asyndgan.imaging.scan.DatasetSettings;
import org.asyndgan.imaging.scan.Fit;
import org.asyndgan.imaging.scan.Modality;

/** The warnings that follow from the sites' profiles alone, so that {@code plan} and {@code inspect} share them. */
public final class ProfileChecks {

    /** In pixels of the run. Resampling drops compact objects below a width of 0.5, and breaks up lines below 1. */
    private static final double MIN_WIDTH = 0.8;

    private static final double ADVISED_WIDTH = 1.5;
    private static final int MAX_ADVISED_SIZE = 512;
    private static final int SIZE_STEP = 32;

    private final DataProfile data;
    private final Map<String, Map<Integer, Integer>> renumbering;
    private final List<Warning> warnings = new ArrayList<>();

    private ProfileChecks(DataProfile data) {
        this.data = data;
        this.renumbering = data.renumbering();
    }

    /** Returns the warnings that hold for any run. */
    public static List<Warning> of(DataProfile data) {
        var checks = new ProfileChecks(data);
        checks.resampling();
        checks.channels();
        data.sites()
                .forEach((name, site) -> data.sites().forEach((otherName, other) -> {
                    if (name.compareTo(otherName) < 0) {
                        checks.labels(name, site, otherName, other);
                    }
                }));
        checks.appearance();
        return checks.warnings;
    }

    private void warn(WarningCode code, String text) {
        warnings.add(new Warning(code, text));
    }

    private void resampling() {
        Grid grid = data.grid();
        int others = grid.cases() - grid.planes().get(grid.plane());
        if (others > 0) {
            warn(
                    WarningCode.MIXED_PLANES,
                    !grid.hasVolumes()
                            ? others + " cases are volumes and the others pictures, so pixel spacing is ignored."
                            : others + " volumes are not " + grid.plane()
                                    + ". Thick or oblique stacks are cut as acquired,"
                                    + " so the synthetic images mix planes. Use one run per plane to avoid that.");
        } else if (data.planes().size() > 1) {
            warn(
                    WarningCode.MIXED_PLANES,
                    "Some held-out cases are not " + (grid.hasVolumes() ? grid.plane() + " volumes" : "pictures")
                            + " like the training cases. Stacks are cut as acquired, and a run on volumes refuses pictures; remove these cases.");
        }
        if (!grid.hasVolumes() && grid.maxShorterSide() > Grid.ALIKE * grid.minShorterSide()) {
            warn(
                    WarningCode.MIXED_SIZES,
                    "The shorter sides of the pictures range from " + grid.minShorterSide() + " to "
                            + grid.maxShorterSide()
                            + " pixels, and by default all are resized to one size. If they have the same"
                            + " magnification, keep it with --image-spacing, such as 2 to halve every picture.");
        }
    }

    private void channels() {
        Channels merged = data.merged();
        List<String> all = merged.names();
        if (all.size() > 1
                && !all.contains("channel0")
                && merged.each().anyMatch(one -> one.name().equals("channel0"))) {
            warn(
                    WarningCode.UNNAMED_CHANNELS,
                    "Some cases have no channel names and are read in the order " + all
                            + ". If that is wrong, name their channels in a dataset.json.");
        }
        if (merged.trained().size() < all.size() && !merged.isRgb()) {
            warn(
                    WarningCode.UNTRAINED_CHANNEL,
                    "The training cases have only the channels " + merged.trained() + " of " + all
                            + ", so nothing would train the others. Add their files, or remove them from the test cases.");
            return;
        }
        data.sites().forEach((name, site) -> {
            List<String> own = site.channels().trained();
            if (own.size() < all.size() && merged.isRgb()) {
                warn(WarningCode.GREY_AS_RGB, "Site " + name + " has grey images, which are used as RGB.");
            } else if (own.size() < all.size()) {
                missingChannels(name, own, all);
            }
        });
    }

    /** A site that shares no channel with another suggests different spellings. */
    private void missingChannels(String site, List<String> own, List<String> all) {
        boolean isAlone = data.sites().entrySet().stream()
                .filter(other -> !other.getKey().equals(site))
                .flatMap(other -> other.getValue().channels().names().stream())
                .noneMatch(name -> own.stream().map(Names::channelKey).anyMatch(Names.channelKey(name)::equals));
        String has = "Site " + site + " has only the channels " + own + " of " + all;
        if (isAlone) {
            warn(
                    WarningCode.NO_SHARED_CHANNEL,
                    has + ", and shares none with another site. If they are the same modality, give"
                            + " them the same name in dataset.json.");
        } else {
            warn(WarningCode.MISSING_CHANNEL, has + ".");
        }
    }

    /** Sites with disjoint foreground values probably encode the same class differently. */
    private void labels(String name, SiteProfile site, String otherName, SiteProfile other) {
        String both = "Sites " + name + " and " + otherName;
        SortedSet<Integer> own = new TreeSet<>(site.labels()).tailSet(1);
        SortedSet<Integer> theirs = new TreeSet<>(other.labels()).tailSet(1);
        boolean areComplete = site.partialCases() == 0 && other.partialCases() == 0;
        boolean areNamed = site.classNames().keySet().containsAll(own)
                && other.classNames().keySet().containsAll(theirs);
        if (areComplete && !areNamed && !own.isEmpty() && !theirs.isEmpty() && Collections.disjoint(own, theirs)) {
            // All pairs advise the higher values, so that their rules can be combined.
            String flag = own.last() < theirs.last()
                    ? site.mapping().adviceToMove(name, inOrder(own, theirs))
                    : other.mapping().adviceToMove(otherName, inOrder(theirs, own));
            warn(
                    WarningCode.LABEL_VALUES,
                    both + " have no label value above 0 in common (" + site.labels() + " and " + other.labels()
                            + "). If they mean the same classes, remap them, such as with " + flag + ".");
        }
        if (ClassTable.disagree(site.classNames(), other.classNames())) {
            String flags = Stream.of(name, otherName)
                    .filter(one -> !renumbering.get(one).isEmpty())
                    .map(one -> data.sites().get(one).mapping().adviceToMove(one, renumbering.get(one)))
                    .collect(Collectors.joining(" "));
            warn(
                    WarningCode.CLASS_NAMES,
                    both + " number their classes differently (" + Inspection.listed(site.classNames())
                            + "; and " + Inspection.listed(other.classNames())
                            + "). If two names mean one class, name them alike in dataset.json or in the label files. Otherwise use "
                            + (flags.isEmpty() ? "--label-map to drop or merge the same classes at both" : flags)
                            + ".");
        }
    }

    private static Map<Integer, Integer> inOrder(SortedSet<Integer> from, SortedSet<Integer> to) {
        Map<Integer, Integer> moves = new TreeMap<>();
        var targets = to.iterator();
        from.stream().limit(to.size()).forEach(value -> moves.put(value, targets.next()));
        return moves;
    }

    private void appearance() {
        var comparison = new SiteComparison(data.classNames());
        boolean hasVolumes = data.grid().hasVolumes();
        data.sites().forEach((name, site) -> {
            Map<Integer, ClassProfile> classes = site.classesIn(data.channels());
            // At other sites, these values name other classes.
            classes.keySet().removeAll(renumbering.get(name).keySet());
            comparison.addMapping(name, site.mapping());
            if (hasVolumes) {
                comparison.addGrid(name, site.grid());
            } else {
                // By default, pictures are resized to one size.
                classes.replaceAll((value, one) ->
                        one.scaled(1 / site.grid().pixelSpacing() / site.grid().shorterSide()));
            }
            comparison.add(name, classes);
        });
        warnings.addAll(comparison.warnings());
    }

    /** Adds to {@link #of} the warnings that an inspection derives from the files: absent classes, and synonyms. */
    public static List<Warning> withoutFiles(DataProfile data) {
        List<Warning> warnings = of(data);
        warnings.addAll(absentClasses(data));
        List<Modality> all = data.channels();
        Set<Set<String>> channels = new HashSet<>();
        for (SiteProfile site : data.sites().values()) {
            channels.add(site.channels().names().stream()
                    .flatMap(name -> Channels.find(name, all).stream())
                    .map(Modality::name)
                    .collect(Collectors.toSet()));
        }
        warnings.addAll(NameCheck.synonymousChannels(channels));
        return warnings;
    }

    private static List<Warning> absentClasses(DataProfile data) {
        List<Warning> warnings = new ArrayList<>();
        ClassTable classes = data.classes();
        data.sites().forEach((name, site) -> {
            List<Integer> absent = classes.values().stream()
                    .skip(1)
                    .filter(value -> !site.labels().contains(value)
                            && !site.mapping().hosts().containsKey(value))
                    .filter(value -> !classes.hasOtherValue(value, site.classNames()))
                    .toList();
            if (!absent.isEmpty()) {
                warnings.add(new Warning(
                        WarningCode.ABSENT_CLASS,
                        "Site " + name + " never labels " + AnnotationSurvey.names(classes, absent)
                                + AnnotationSurvey.howToDeclare(name, absent)));
            }
        });
        return warnings;
    }

    /** Names the classes that no site's denoiser would learn. For a run in which some site has a denoiser. */
    public static Optional<Warning> rareClasses(DataProfile data) {
        List<Integer> rare = data.classes().values().stream()
                .skip(1)
                .filter(value -> data.sites().values().stream().noneMatch(site -> canTeach(site, value)))
                .toList();
        if (rare.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Warning(
                WarningCode.RARE_CLASS,
                "No site has " + PatientMinimum.COUNT + " training patients with "
                        + AnnotationSurvey.names(data.classes(), rare)
                        + ". A denoiser does not learn such a class, so the synthetic images would not show it. Add patients or a site that has enough,"
                        + " merge it into another class as with --label-map " + rare.get(0)
                        + "=0, or use --preset paper, which has no draft."));
    }

    private static boolean canTeach(SiteProfile site, int value) {
        return site.trainingCases() > 0
                && site.classes().containsKey(value)
                && PatientMinimum.isMetBy(site.classes().get(value).patients());
    }

    /** Names each class that is narrower than one pixel of a run, and each site with labels that its U-Nets would take for air. */
    public static List<Warning> lostClasses(DataProfile data, DatasetSettings run) {
        Map<Integer, List<String>> sitesByClass = new TreeMap<>();
        double narrowest = 1;
        for (Map.Entry<String, SiteProfile> site : data.sites().entrySet()) {
            double pixel = pixel(site.getValue().grid(), run);
            for (Map.Entry<Integer, ClassProfile> one :
                    site.getValue().classes().entrySet()) {
                double width = one.getValue().width().mean() / pixel;
                if (width < MIN_WIDTH
                        && pixel > Grid.ALIKE * site.getValue().grid().pixelSpacing()) {
                    sitesByClass
                            .computeIfAbsent(one.getKey(), first -> new ArrayList<>())
                            .add(site.getKey());
                    narrowest = Math.min(narrowest, width);
                }
            }
        }
        String flag = finer(data.grid(), run, ADVISED_WIDTH / narrowest);
        List<Warning> warnings = new ArrayList<>();
        sitesByClass.forEach((value, sites) -> warnings.add(new Warning(
                WarningCode.LOST_CLASS,
                "At " + SiteComparison.named(sites) + ", " + SiteComparison.className(value, data.classNames())
                        + " is narrower than one pixel of the run, so the masks would lose or distort it. Use " + flag
                        + ".")));
        data.sites().forEach((name, site) -> {
            if (run.skipsAir() && site.labelsInAir()) {
                warnings.add(new Warning(
                        WarningCode.LOST_CLASS,
                        "At site " + name
                                + ", labels lie outside all that is bright. The U-Nets of a run with body masks"
                                + " take that for air, and find nothing there. Use --image-body=false."));
            }
        });
        return warnings;
    }

    /** The side of one of the run's pixels, in the unit of the grid. */
    static double pixel(Grid grid, DatasetSettings run) {
        int side = (int) Math.round(grid.shorterSide() * (run.fit() == Fit.RESIZE ? grid.aspect() : 1));
        return side
                * grid.pixelSpacing()
                / run.scaled(side, side, grid.pixelSpacing(), grid.pixelSpacing())
                        .height();
    }

    private static String finer(Grid grid, DatasetSettings run, double factor) {
        double size = Math.ceil(run.imageSize() * factor / SIZE_STEP) * SIZE_STEP;
        if (run.spacing() == 0 && run.fit() == Fit.RESIZE && size <= MAX_ADVISED_SIZE) {
            return "--image-size " + (int) size;
        }
        return "--image-spacing " + Measure.format(Math.max(grid.pixelSpacing(), pixel(grid, run) / factor))
                + (run.loadSize() > 0 ? " instead of image.loadSize" : "");
    }
}
