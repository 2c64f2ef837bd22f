package org.asyndgan.imaging.inspect;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.problem.Warning;
import org.asyndgan.imaging.problem.WarningCode;
import org.asyndgan.imaging.scan.Modality;

/** Finds the classes and channels of one site that take no part in training. */
final class UnusedInputs {

    private final SiteFolder site;
    private final Set<Integer> trainedValues = new TreeSet<>();
    private final Set<Integer> heldOutValues = new TreeSet<>();
    private final Set<Integer> channels = new TreeSet<>();
    private final Map<String, List<String>> hiddenInCases = new TreeMap<>();

    UnusedInputs(SiteFolder site) {
        this.site = site;
    }

    void add(CaseFiles file, CaseFacts facts) {
        (file.split() == Split.TRAIN ? trainedValues : heldOutValues)
                .addAll(facts.label().survey().values());
        // The names in dataset.json do not apply to a grey or RGB picture.
        boolean isPicture =
                List.of(Modality.GREY, Modality.RGB).contains(facts.channels().names());
        channels.addAll(
                isPicture
                        ? file.scan().channelNames().keySet()
                        : facts.channels().numbers());
        if (!facts.channels().constant().isEmpty()) {
            // A constant channel has its own warning.
            channels.addAll(file.scan().files().keySet());
        }
        for (String segment : facts.label().hiddenSegments()) {
            hiddenInCases.computeIfAbsent(segment, name -> new ArrayList<>()).add(file.name());
        }
    }

    List<Warning> warnings() {
        List<Warning> warnings = new ArrayList<>(ofChannels());
        if (!trainedValues.isEmpty()) {
            warnings.addAll(ofClasses());
        }
        hiddenInCases.forEach(
                (segment, cases) -> warnings.add(
                        warning(
                                WarningCode.UNUSED_STRUCTURE,
                                "the structure \"" + segment + "\" is completely covered by others in "
                                        + Listing.some(cases)
                                        + ". A voxel has one class; to score a union of classes, list it as a region in dataset.json.")));
        return warnings;
    }

    private List<Warning> ofClasses() {
        Map<Integer, String> heldOut = new TreeMap<>();
        heldOutValues.forEach(value -> heldOut.put(value, site.classNames().getOrDefault(value, "(unnamed)")));
        heldOut.keySet().removeIf(value -> value == 0 || trainedValues.contains(value));
        heldOut.keySet().removeAll(site.labelMapping().hosts().keySet());
        if (heldOut.isEmpty()) {
            return List.of();
        }
        return List.of(warning(
                WarningCode.UNUSED_CLASS,
                "the classes " + Inspection.listed(heldOut)
                        + " occur only in held-out cases, so the site does not train them."
                        + " A split column in manifest.csv can move cases to training."));
    }

    private List<Warning> ofChannels() {
        Map<Integer, String> declared = site.description().channelNames();
        List<Warning> warnings = new ArrayList<>();
        declared.forEach((number, name) -> {
            if (!channels.contains(number)) {
                warnings.add(warning(
                        WarningCode.UNUSED_CHANNEL,
                        "dataset.json lists " + name + " as channel " + number + ", which no case has."));
            }
        });
        for (int number : channels) {
            if (!declared.isEmpty() && !declared.containsKey(number)) {
                warnings.add(warning(
                        WarningCode.UNDECLARED_CHANNEL,
                        "channel number " + number
                                + " has no name, so it would not be used. Add it to channel_names in dataset.json."));
            }
        }
        return warnings;
    }

    private Warning warning(WarningCode code, String text) {
        return new Warning(code, "Site " + site.name() + ": " + text);
    }
}
