package org.asyndgan.experiment;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.site.MaskSource;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.Split;
import org.asyndgan.nn.backend.Engine;

/**
 * All that the results of an experiment depend on.
 *
 * @param run with the data's labels and channels
 * @param data whose test pairs are all scored on, also those of sites that do not train
 * @param sites that train; empty for all that have training pairs
 * @param target label values that are scored; empty for all but the background
 * @param leastObject pixels from which an object counts in the object measures
 * @param maskSource of AsynDGAN's sites
 * @param epsilon of their differential privacy, if they have any
 */
public record ExperimentSettings(
        RunSettings run,
        DatasetFolder data,
        List<String> sites,
        List<Integer> target,
        int leastObject,
        MaskSource maskSource,
        Optional<Double> epsilon) {

    /** @throws CodedException ADG-218, ADG-622 or ADG-625 if sites or target do not fit the data */
    public ExperimentSettings {
        List<String> training =
                data.trainingSites().stream().map(SiteFolder::name).toList();
        sites = sites.isEmpty() ? training : sites.stream().distinct().sorted().toList();
        if (training.isEmpty()
                || data.sites().stream().allMatch(site -> site.pairs(Split.TEST).isEmpty())) {
            throw new CodedException(
                    ErrorCode.EXPERIMENT_DATA_MISSING,
                    "Folder " + data.root() + " lacks training or test pairs, and an experiment needs both."
                            + " Mark some \"train\" and some \"test\" in the manifest's column split.");
        }
        if (!training.containsAll(sites)) {
            throw new CodedException(
                    ErrorCode.EXPERIMENT_DATA_MISSING,
                    "Not all of --sites " + String.join(",", sites) + " have training pairs in " + data.root()
                            + ". Choose from " + String.join(", ", training) + ".");
        }
        if (sites.contains("all")) {
            throw new CodedException(
                    ErrorCode.SITE_NAME_INVALID,
                    "Site all in " + data.root() + " has the name that stands for all sites. Rename its folder.");
        }
        List<Integer> foreground = run.image().labels().subList(1, run.classes());
        target = target.isEmpty() ? foreground : List.copyOf(target);
        if (!foreground.containsAll(target)) {
            throw new CodedException(
                    ErrorCode.TARGET_INVALID,
                    "--target " + target + " is not among the data's foreground labels. Choose from " + foreground
                            + ".");
        }
    }

    public ExperimentSettings with(RunSettings other) {
        return new ExperimentSettings(other, data, sites, target, leastObject, maskSource, epsilon);
    }

    /** Training pairs of the sites that train; each view of an image counts. */
    public long realSamples() {
        long images = siteFolders().stream()
                .mapToLong(site -> site.pairs(Split.TRAIN).size())
                .sum();
        return images * run.image().views();
    }

    List<SiteFolder> siteFolders() {
        return data.sites().stream().filter(site -> sites.contains(site.name())).toList();
    }

    Set<Integer> targetClasses() {
        return target.stream().map(run.image().labels()::indexOf).collect(Collectors.toSet());
    }

    /** The settings as text by name, with the engine and the size of the data, without the seed. */
    public Map<String, String> describe() {
        Map<String, String> all = new TreeMap<>();
        run.values().forEach((path, value) -> all.put(path, value.toString()));
        all.keySet().removeAll(Set.of("name", "seed"));
        for (SiteFolder site : data.sites()) {
            int training = sites.contains(site.name()) ? site.pairs(Split.TRAIN).size() : 0;
            all.put(
                    "site " + site.name(),
                    training + " training, " + site.pairs(Split.TEST).size() + " test images");
        }
        all.put("target", target.toString());
        all.put("least-object", Integer.toString(leastObject));
        all.put("mask-source", maskSource.name());
        epsilon.ifPresent(value -> all.put("privacy-epsilon", value.toString()));
        all.put("engine", Engine.describe());
        return all;
    }
}
