package org.asyndgan.segmentation.evaluation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.segmentation.algorithm.UNetScore;

/**
 * The training data of one U-Net in the comparison.
 *
 * @param name used in flags, files and tables, such as {@code real-all} or {@code asyndgan+real-cs}
 * @param synthetic the source of its synthetic samples: {@code asyndgan}, {@code syn-all} or {@code painted}
 * @param realSites the sites whose real samples it includes
 */
public record TrainingSet(String name, Optional<String> synthetic, List<String> realSites) {

    public static final String POOLED_GAN = "syn-all";
    public static final String PAINTED = "painted";
    public static final String FEDAVG = "fedavg";

    /** Returns, for each site, AsynDGAN's images together with its own. */
    public static List<TrainingSet> combined(List<String> sites) {
        return named(List.of(UNetScore.BOTH + "sites"), sites);
    }

    /** Returns one baseline per site and, if there are several sites, one for all of them. */
    public static List<TrainingSet> baselines(List<String> sites) {
        return named(sites.size() > 1 ? List.of(UNetScore.REAL_ALL, "real-sites") : List.of("real-sites"), sites);
    }

    /**
     * Returns the sets with these names, in the order of the table.
     *
     * @param names {@code all}, {@code real-sites} and {@code asyndgan+real-sites} each select several sets
     * @param sites the site names; must not be empty
     * @throws CodedException ADG-621 if a name is unknown
     */
    public static List<TrainingSet> named(List<String> names, List<String> sites) {
        List<TrainingSet> all = all(sites);
        for (String name : names) {
            if (all.stream().noneMatch(set -> set.matches(name))) {
                throw new CodedException(
                        ErrorCode.UNKNOWN_TRAINING_SET,
                        "--train-on " + name + " is unknown. Choose from "
                                + all.stream().map(TrainingSet::name).collect(Collectors.joining(", "))
                                + "; real-sites, asyndgan+real-sites and all each select several sets.");
            }
        }
        return all.stream().filter(set -> names.stream().anyMatch(set::matches)).toList();
    }

    public static List<TrainingSet> all(List<String> sites) {
        Optional<String> asyndgan = Optional.of(UNetScore.ASYNDGAN);
        List<TrainingSet> all = new ArrayList<>();
        all.add(new TrainingSet(UNetScore.REAL_ALL, Optional.empty(), sites));
        sites.forEach(site -> all.add(new TrainingSet(UNetScore.REAL + site, Optional.empty(), List.of(site))));
        all.add(new TrainingSet(FEDAVG, Optional.empty(), sites));
        all.add(new TrainingSet(PAINTED, Optional.of(PAINTED), List.of()));
        all.add(new TrainingSet(POOLED_GAN, Optional.of(POOLED_GAN), List.of()));
        all.add(new TrainingSet(UNetScore.ASYNDGAN, asyndgan, List.of()));
        sites.forEach(site -> all.add(new TrainingSet(UNetScore.BOTH + site, asyndgan, List.of(site))));
        return all;
    }

    boolean isOfOneSite() {
        return ScoreTable.isOneSite(name) || name.startsWith(UNetScore.BOTH);
    }

    boolean isFederated() {
        return name.equals(FEDAVG);
    }

    private boolean matches(String wanted) {
        return wanted.equals("all")
                || wanted.equals(name)
                || realSites.stream().anyMatch(site -> name.equals(wanted.replace("-sites", "-" + site)));
    }
}
