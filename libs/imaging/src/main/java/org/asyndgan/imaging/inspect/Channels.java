package org.asyndgan.imaging.inspect;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.asyndgan.imaging.names.Names;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.imaging.volume.Plane;

/** Merges the channels of cases that may differ in which they have. Of two spellings, the earlier one wins. */
record Channels(List<SiteProfile.ChannelSet> sets, Plane plane) {

    /** The channels of all cases, in the order of their numbers. RGB includes grey. */
    List<Modality> all() {
        if (isRgb()) {
            return Modality.RGB.stream().map(Modality::parse).toList();
        }
        if (plane == Plane.NONE && sets.stream().allMatch(set -> set.channels().size() == 1)) {
            return List.of(Modality.grey(each()));
        }
        Map<String, Modality> byName = new LinkedHashMap<>();
        // A site that lacks a channel may have lowered the numbers of the later ones.
        Map<String, Integer> highestNumbers = new HashMap<>();
        for (SiteProfile.ChannelSet set : sets) {
            set.channels().forEach((number, text) -> {
                Modality channel = Modality.parse(text);
                byName.merge(Names.channelKey(channel.name()), channel, Modality::merged);
                highestNumbers.merge(Names.channelKey(channel.name()), number, Math::max);
            });
        }
        List<Modality> all = byName.values().stream()
                .sorted(Comparator.comparing(channel -> highestNumbers.get(Names.channelKey(channel.name()))))
                .toList();
        List<Modality> named =
                all.stream().filter(channel -> !isUnnamed(channel.name())).toList();
        return named.isEmpty() ? all : named;
    }

    List<String> names() {
        return Modality.names(all());
    }

    boolean isRgb() {
        return sets.stream().anyMatch(set -> Modality.names(set.modalities()).equals(Modality.RGB));
    }

    /** The channel names of the training cases, or of all cases if those have no more or none is for training. */
    List<String> trained() {
        Map<String, String> trained = new LinkedHashMap<>();
        sets.stream()
                .filter(SiteProfile.ChannelSet::trained)
                .flatMap(set -> Modality.names(set.modalities()).stream())
                .forEach(name -> trained.putIfAbsent(Names.channelKey(name), name));
        return trained.isEmpty() || trained.size() >= all().size() ? names() : List.copyOf(trained.values());
    }

    /** Whether some cases lack a channel that others have. */
    boolean areIncomplete() {
        int all = all().size();
        return !isRgb() && sets.stream().anyMatch(set -> set.channels().size() < all);
    }

    /** Each channel of each set. */
    Stream<Modality> each() {
        return sets.stream().flatMap(set -> set.modalities().stream());
    }

    /** Finds a case's channel among a run's: by name or, if it has none, by number. */
    static Optional<Modality> find(String name, List<Modality> run) {
        if (Modality.names(run).equals(Modality.GREY)) {
            return Optional.of(run.get(0));
        }
        for (int c = 0; c < run.size(); c++) {
            if (Names.channelKey(run.get(c).name()).equals(Names.channelKey(name)) || name.equals("channel" + c)) {
                return Optional.of(run.get(c));
            }
        }
        return Optional.empty();
    }

    static boolean isUnnamed(String name) {
        return name.matches("channel\\d");
    }
}
