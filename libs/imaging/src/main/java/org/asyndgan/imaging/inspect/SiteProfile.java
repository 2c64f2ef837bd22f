package org.asyndgan.imaging.inspect;

import static org.asyndgan.imaging.profile.ProfileLimits.MAX_COUNT;
import static org.asyndgan.imaging.profile.ProfileLimits.requireRange;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.PatientMinimum;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.labels.LabelMapping;
import org.asyndgan.imaging.problem.DatasetException;
import org.asyndgan.imaging.profile.ClassProfile;
import org.asyndgan.imaging.profile.Measure;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.imaging.volume.Plane;

/**
 * The aggregates of one site's data, from which a run is planned and sites are compared. It names no file or patient.
 *
 * <p>Channels, planes and label values cover all cases, because the run must be able to read them. All measurements are of the
 * training cases; a site without any is measured on its other cases. A profile may come from another party, so the
 * constructors throw {@link IllegalArgumentException} for values out of range.
 *
 * @param trainingImages the annotated pictures or slices of the training cases
 * @param partialCases the training cases with classes that are declared as unlabelled
 * @param completePatients the patients with a training case in which no class is declared as unlabelled
 * @param labels the label values that occur, ascending
 * @param labelMap the site's rules; all label values in the profile are mapped by them
 * @param classNames by label value
 * @param regions unions of label values, by name
 * @param channelSets the distinct combinations of channels that cases have
 * @param filledWithTissue whether most cases are volumes that show next to no air, such as crops from within the body
 * @param labelsInAir whether labels lie outside all that is bright, so that the dark part of a volume is no background
 * @param classes by label value, without the background
 */
public record SiteProfile(
        int trainingCases,
        int trainingImages,
        int partialCases,
        int patients,
        int completePatients,
        List<Integer> labels,
        List<String> labelMap,
        Map<Integer, String> classNames,
        Map<String, List<Integer>> regions,
        List<ChannelSet> channelSets,
        List<Plane> planes,
        Grid grid,
        boolean filledWithTissue,
        boolean labelsInAir,
        OrientationEvidence uprightness,
        Laterality laterality,
        Map<Integer, ClassProfile> classes) {

    private static final int MAX_NAME = 60;

    public SiteProfile {
        requireRange("trainingCases", trainingCases, 0, MAX_COUNT);
        requireRange("trainingImages", trainingImages, 0, MAX_COUNT);
        requireRange("partialCases", partialCases, 0, trainingCases);
        requireRange("patients", patients, 1, MAX_COUNT);
        requireRange("completePatients", completePatients, 0, patients);
        requireRange("the number of labels", labels.size(), 0, LabelMap.MAX_CLASSES);
        labels.forEach(value -> requireRange("a label value", value, 0, 65_535));
        requireRange("the number of channelSets", channelSets.size(), 1, 256);
        if (!labels.containsAll(classes.keySet()) || classes.containsKey(0)) {
            throw new IllegalArgumentException("classes must be among the labels above 0");
        }
        // Bounded ratios keep all later arithmetic in range.
        for (ClassProfile one : classes.values()) {
            for (Measure length : List.of(one.size(), one.width())) {
                requireRange(
                        "a class's length in pixels",
                        (length.mean() + length.deviation()) / grid.pixelSpacing(),
                        0,
                        Integer.MAX_VALUE);
                requireRange(
                        "a pixel in lengths of a class", grid.pixelSpacing() / length.mean(), 0, Integer.MAX_VALUE);
            }
        }
        labels = List.copyOf(new TreeSet<>(labels));
        // Checked first, because the parser's message quotes the rule.
        if (!labelMap.stream().allMatch(rule -> rule.matches("[a-z0-9=-]{1,30}"))) {
            throw new IllegalArgumentException("labelMap must hold rules without a site");
        }
        labelMap = LabelMapping.parse(labelMap).texts();
        classNames.keySet().forEach(value -> requireRange("a named label value", value, 0, 65_535));
        Map<Integer, String> names = new TreeMap<>(classNames);
        names.replaceAll((value, name) -> validName(name));
        classNames = Collections.unmodifiableMap(names);
        Map<String, List<Integer>> unions = new LinkedHashMap<>();
        regions.forEach((name, values) -> unions.putIfAbsent(validName(name), List.copyOf(values)));
        regions = Collections.unmodifiableMap(unions);
        planes = List.copyOf(new TreeSet<>(planes));
        channelSets = List.copyOf(channelSets);
        classes = Collections.unmodifiableMap(new TreeMap<>(classes));
    }

    /**
     * Returns the profile that may leave the site: without what describes fewer patients than the {@link PatientMinimum}.
     *
     * @param withholdsStatistics whether to omit the class intensities and the evidence of orientation, too. The rounded
     *     range of a fixed-scale channel remains, because the run needs it
     * @throws DatasetException ADG-261 if the whole site has too few patients
     */
    public SiteProfile shareable(boolean withholdsStatistics) {
        if (!PatientMinimum.isMetBy(patients)) {
            throw new DatasetException(
                    ErrorCode.TOO_FEW_PATIENTS_TO_SHARE,
                    "A profile needs at least " + PatientMinimum.COUNT + " training patients, but the site has "
                            + patients
                            + ", whose scans it would describe. Add patients, or join a run that is planned from the other sites' profiles.");
        }
        Map<Integer, ClassProfile> common = new TreeMap<>(classes);
        common.values().removeIf(one -> !PatientMinimum.isMetBy(one.patients()));
        if (withholdsStatistics) {
            common.replaceAll((value, one) -> one.withIntensities(Map.of()));
        }
        var upright = withholdsStatistics ? OrientationEvidence.NONE : uprightness;
        return new SiteProfile(
                trainingCases,
                trainingImages,
                partialCases,
                patients,
                PatientMinimum.isMetBy(completePatients) ? completePatients : 0,
                labels,
                labelMap,
                classNames,
                regions,
                channelSets,
                planes,
                grid.withoutExtremes(),
                filledWithTissue,
                labelsInAir,
                upright,
                laterality.shareable(),
                common);
    }

    LabelMapping mapping() {
        return LabelMapping.parse(labelMap);
    }

    /** The channels of all cases. */
    Channels channels() {
        return new Channels(channelSets, grid.plane());
    }

    /** Returns a mutable copy of the classes, with their intensities under the names of these channels. */
    Map<Integer, ClassProfile> classesIn(List<Modality> channels) {
        Map<Integer, ClassProfile> copy = new TreeMap<>(classes);
        copy.replaceAll((value, one) -> {
            Map<String, Measure> renamed = new TreeMap<>();
            one.intensities()
                    .forEach((name, intensity) ->
                            Channels.find(name, channels).ifPresent(channel -> renamed.put(channel.name(), intensity)));
            return one.withIntensities(renamed);
        });
        return copy;
    }

    private static String validName(String name) {
        String valid = name.replaceAll("[\\p{C}\\v=,]", " ").strip();
        return valid.isEmpty() ? "unnamed" : valid.substring(0, Math.min(valid.length(), MAX_NAME));
    }

    /**
     * The channels of some cases.
     *
     * @param channels a {@link Modality} for each channel number
     * @param trained whether one of the cases is for training
     */
    public record ChannelSet(Map<Integer, String> channels, boolean trained) {

        public ChannelSet {
            requireRange("the number of channels", channels.size(), 1, 256);
            channels.values().forEach(Modality::parse);
            channels = Collections.unmodifiableMap(new TreeMap<>(channels));
        }

        /** Equal for cases that differ only in the ranges of their values. */
        String kind() {
            return channels.keySet() + " "
                    + modalities().stream()
                            .map(one -> one.name() + ":" + one.normalization())
                            .toList();
        }

        /** Widens the ranges to hold another set of this kind. Only training cases count, if there are any. */
        ChannelSet merged(ChannelSet other) {
            if (trained != other.trained) {
                return trained ? this : other;
            }
            Map<Integer, String> both = new TreeMap<>(channels);
            both.replaceAll((number, text) -> Modality.parse(text)
                    .merged(Modality.parse(other.channels.get(number)))
                    .toString());
            return new ChannelSet(both, trained);
        }

        /** Narrows each fixed range to the mean of the widest ones, given the sets of this kind of all patients. */
        ChannelSet averagedOver(Collection<ChannelSet> byPatient) {
            Map<Integer, String> averaged = new TreeMap<>(channels);
            averaged.replaceAll((number, text) -> {
                Modality widest = Modality.parse(text);
                List<Modality> all = byPatient.stream()
                        .filter(set -> set.trained == trained)
                        .map(set -> Modality.parse(set.channels.get(number)))
                        .toList();
                return widest.isFixed() && PatientMinimum.isMetBy(all.size())
                        ? Modality.fixed(
                                        widest.name(),
                                        PatientMinimum.meanNear(widest.low(), all, Modality::low),
                                        PatientMinimum.meanNear(widest.high(), all, Modality::high))
                                .toString()
                        : text;
            });
            return new ChannelSet(averaged, trained);
        }

        List<Modality> modalities() {
            return channels.values().stream().map(Modality::parse).toList();
        }
    }
}
