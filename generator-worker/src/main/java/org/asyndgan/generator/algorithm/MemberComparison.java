package org.asyndgan.generator.algorithm;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.LazyList;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.generator.algorithm.folding.GeneratorObserver;
import org.asyndgan.generator.algorithm.folding.Member;
import org.asyndgan.generator.algorithm.mask.SharedCase;
import org.asyndgan.imaging.dataset.Modality;
import org.asyndgan.imaging.dataset.Warning;
import org.asyndgan.imaging.dataset.WarningCode;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.PackedLabels;
import org.asyndgan.imaging.inspect.CaseFacts;
import org.asyndgan.imaging.inspect.ClassProfile;
import org.asyndgan.imaging.inspect.ClassSums;
import org.asyndgan.imaging.inspect.Measure;
import org.asyndgan.imaging.inspect.SiteComparison;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.protocol.ClassStatistics;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;

/** Compares the members of a run by the masks and class statistics that they have published. Not thread-safe. */
final class MemberComparison {

    // A sample of each site bounds the work.
    private static final int MAX_VOLUMES = 16;
    private static final int MAX_SLICES = 16;

    private final CentralGenerator generator;
    private final RunSettings run;
    private final Map<SiteId, Map<Integer, ClassProfile>> measured = new HashMap<>();
    private List<SiteId> compared = List.of();

    MemberComparison(CentralGenerator generator) {
        this.generator = generator;
        this.run = generator.run();
    }

    /** Reports the differences if a site has first joined or is no longer trusted. A site cannot repeat either at will. */
    void update(GeneratorObserver observer) {
        Map<SiteId, Member> members = generator.members();
        List<SiteId> trusted = members.keySet().stream()
                .filter(site -> members.get(site).isTrusted())
                .toList();
        if (trusted.equals(compared)) {
            return;
        }
        compared = trusted;
        var comparison = new SiteComparison(run.classTable().names());
        List<List<SharedCase>> shared = new ArrayList<>();
        for (SiteId site : trusted) {
            if (members.get(site).status().allowsUse()) {
                comparison.add(site.slug(), measured.computeIfAbsent(site, this::measure));
                shared.add(generator.masks().singles(site));
            }
        }
        List<Warning> warnings = new ArrayList<>(comparison.warnings());
        if (!run.image().mixedBackground() && allHideClasses(LazyList.concat(shared))) {
            warnings.add(
                    new Warning(
                            WarningCode.UNTRAINED_BACKGROUND,
                            "No site so far has a case with all classes, so the generator does not learn the background that hides the unlabelled ones."
                                    + " Unless such a site will join, start a new run with --image-mixed-background, as `asyndgan plan` would."));
        }
        if (members.size() > 1 || !warnings.isEmpty()) {
            observer.sitesCompared(warnings);
        }
    }

    /** If all its classes are incomplete, a case may only have ignored pixels, beside which the background is learned. */
    private boolean allHideClasses(List<SharedCase> cases) {
        int classes = run.image().labels().size() - 1;
        return cases.stream().noneMatch(one -> one.incomplete().isEmpty())
                && cases.stream().anyMatch(one -> one.incomplete().cardinality() < classes);
    }

    private Map<Integer, ClassProfile> measure(SiteId site) {
        List<SharedCase> volumes = run.asksForVolumes() ? generator.masks().volumes(site) : List.of();
        List<SharedCase> cases = volumes.isEmpty() ? generator.masks().singles(site) : volumes;
        List<Map<Integer, ClassSums>> sums =
                new LazyList<>(cases.size(), i -> sums(cases.get(i).mask()));
        Map<Integer, ClassProfile> byIndex =
                ClassProfile.of(EvenlySpaced.of(sums, volumes.isEmpty() ? MAX_VOLUMES * MAX_SLICES : MAX_VOLUMES));
        ClassStatistics statistics = generator.members().get(site).statistics();
        Map<Integer, ClassProfile> byValue = new HashMap<>();
        for (int k = 1; k < run.image().labels().size(); k++) {
            int index = run.image().body() ? k + BodyMask.BODY : k;
            if (byIndex.containsKey(index)) {
                byValue.put(
                        run.image().labels().get(k),
                        byIndex.get(index).withIntensities(intensities(statistics, index)));
            }
        }
        return byValue;
    }

    private static Map<Integer, ClassSums> sums(CaseMask mask) {
        Map<Integer, ClassSums> sums = new HashMap<>();
        for (PackedLabels packed : EvenlySpaced.of(mask.packed(), MAX_SLICES)) {
            LabelMap slice = packed.unpack();
            var grid = new CaseFacts.Grid(Plane.NONE, 1, slice.height(), slice.width(), 1, 1, 1);
            ClassSums.addAll(sums, ClassSums.ofSlice(grid, slice::at, Map.of()));
        }
        return sums;
    }

    private Map<String, Measure> intensities(ClassStatistics statistics, int classIndex) {
        List<String> channels = Modality.names(run.image().modalities());
        Map<String, Measure> intensities = new HashMap<>();
        for (ClassStatistics.Entry entry : statistics.entries()) {
            if (entry.classIndex() == classIndex) {
                double variance = Stream.concat(entry.common().stream(), entry.specific().stream())
                        .mapToDouble(loading -> loading * loading)
                        .sum();
                intensities.put(channels.get(entry.channel()), new Measure(entry.mean(), Math.sqrt(variance)));
            }
        }
        return intensities;
    }
}
