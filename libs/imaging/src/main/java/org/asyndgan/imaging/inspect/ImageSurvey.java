package org.asyndgan.imaging.inspect;

import java.util.ArrayList;
import java.util.Collection;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.volume.Plane;

/** Collects the {@link SiteProfile} of one site, case by case. */
final class ImageSurvey {

    /** The least fraction of body in a volume that tissue fills. Dark fluid at their edges counts as air. */
    private static final double FILLED = 0.93;

    /** Up to this fraction of the cases may have labels in the air by mistake. */
    private static final double STRAY_CASES = 0.05;

    private final SiteFolder folder;
    private final int trainingCases;
    private final Map<String, Map<String, SiteProfile.ChannelSet>> channelsByKindAndPatient = new TreeMap<>();
    private final Set<Plane> planes = new TreeSet<>();
    private final Map<String, List<Grid>> gridsByPatient = new TreeMap<>();
    private final IntSummaryStatistics filledCases = new IntSummaryStatistics();
    private final IntSummaryStatistics casesWithLabelsInAir = new IntSummaryStatistics();
    private final OrientationSurvey uprightness = new OrientationSurvey();
    private final Map<String, Map<Integer, ClassSums>> patients = new TreeMap<>();

    ImageSurvey(SiteFolder folder) {
        this.folder = folder;
        this.trainingCases = folder.cases(Split.TRAIN).size();
    }

    void add(CaseFiles file, CaseFacts facts) {
        Map<Integer, String> channels = new TreeMap<>();
        for (int c = 0; c < facts.channels().numbers().size(); c++) {
            channels.put(
                    facts.channels().numbers().get(c),
                    facts.channels().suggested().get(c).toString());
        }
        var set = new SiteProfile.ChannelSet(channels, file.split() == Split.TRAIN);
        channelsByKindAndPatient
                .computeIfAbsent(set.kind(), first -> new TreeMap<>())
                .merge(file.group(), set, SiteProfile.ChannelSet::merged);
        planes.add(facts.grid().plane());
        if (file.split() == Split.TRAIN || trainingCases == 0) {
            gridsByPatient
                    .computeIfAbsent(file.group(), first -> new ArrayList<>())
                    .add(Grid.of(facts.grid()));
            filledCases.accept(facts.image().bodyShare() >= FILLED ? 1 : 0);
            casesWithLabelsInAir.accept(facts.label().liesInAir() ? 1 : 0);
            uprightness.add(file.group(), facts.image().thumbnail());
            ClassSums.addAll(patients.computeIfAbsent(file.group(), first -> new TreeMap<>()), facts.classes());
        }
    }

    SiteProfile profile(int trainingImages, List<Integer> labels, AnnotationSurvey annotation) {
        return new SiteProfile(
                trainingCases,
                trainingImages,
                annotation.partialCases(),
                patients.size(),
                annotation.completePatients(),
                labels,
                folder.labelMapping().texts(),
                folder.classNames(),
                folder.regions(),
                channelsByKindAndPatient.values().stream()
                        .map(sets -> channels(sets.values()))
                        .toList(),
                List.copyOf(planes),
                grid(),
                filledCases.getAverage() > 0.5,
                casesWithLabelsInAir.getAverage() > STRAY_CASES,
                uprightness.found(),
                Laterality.of(patients.values()),
                ClassSums.profiles(patients.values()));
    }

    private static SiteProfile.ChannelSet channels(Collection<SiteProfile.ChannelSet> byPatient) {
        return byPatient.stream()
                .reduce(SiteProfile.ChannelSet::merged)
                .orElseThrow()
                .averagedOver(byPatient);
    }

    private Grid grid() {
        return Grid.pooled(
                        gridsByPatient.values().stream().flatMap(List::stream).toList())
                .averagedOver(gridsByPatient.values().stream().map(Grid::pooled).toList());
    }
}
