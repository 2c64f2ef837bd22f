package org.asyndgan.unet;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;

/**
 * The training data of one U-Net in a comparison.
 *
 * @param ownSites the site whose U-Net this is, or several if one trainer holds their folders; empty if the kind of
 *     U-Net belongs to no site
 */
public record TrainingSet(Kind kind, List<String> ownSites) {

    public static final TrainingSet REAL_ALL = new TrainingSet(Kind.REAL_ALL, List.of());
    public static final TrainingSet FEDAVG = new TrainingSet(Kind.FEDAVG, List.of());
    public static final TrainingSet FINAL = new TrainingSet(Kind.FINAL, List.of());

    public static final TrainingSet ASYNDGAN = new TrainingSet(Kind.ASYNDGAN, List.of());

    public TrainingSet {
        ownSites = List.copyOf(ownSites);
        if (ownSites.isEmpty() == kind.isPerSite()) {
            throw new IllegalArgumentException("A training set of kind " + kind + " cannot belong to " + ownSites);
        }
    }

    /** Returns the set of a kind for each site, or its only set if it belongs to no site. */
    public static List<TrainingSet> of(Kind kind, List<String> sites) {
        return kind.isPerSite()
                ? sites.stream()
                        .map(site -> new TrainingSet(kind, List.of(site)))
                        .toList()
                : List.of(new TrainingSet(kind, List.of()));
    }

    /** Returns every set in the order of the table, except for those that need a run's rounds. */
    public static List<TrainingSet> all(List<String> sites) {
        List<TrainingSet> all = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            all.addAll(of(kind, sites));
        }
        all.removeIf(set -> set.kind == Kind.FINAL || set.kind == Kind.ADAPTED);
        return all;
    }

    /** Returns one baseline per site and, if there are several sites, one for all of them. */
    public static List<TrainingSet> baselines(List<String> sites) {
        List<TrainingSet> baselines = new ArrayList<>(sites.size() > 1 ? List.of(REAL_ALL) : List.of());
        baselines.addAll(of(Kind.OWN, sites));
        return baselines;
    }

    /**
     * Returns the sets with these names, in the order of the table.
     *
     * @param names {@code all} selects every set, and {@code sites} in place of a site's name selects every site
     * @param all the sets to choose from
     * @throws CodedException ADG-621 if a name is unknown
     */
    public static List<TrainingSet> named(List<String> names, List<TrainingSet> all) {
        for (String name : names) {
            if (all.stream().noneMatch(set -> set.matches(name))) {
                throw new CodedException(
                        ErrorCode.UNKNOWN_TRAINING_SET,
                        "--train-on " + name + " is unknown. Choose from "
                                + all.stream().map(TrainingSet::name).collect(Collectors.joining(", "))
                                + "; all selects every set, and a name such as own-sites that of every site.");
            }
        }
        return all.stream().filter(set -> names.stream().anyMatch(set::matches)).toList();
    }

    private boolean matches(String wanted) {
        return wanted.equals("all")
                || wanted.equals(name())
                || (kind.isPerSite() && wanted.equals(kind.prefix + "sites"));
    }

    /** The name in flags and files, such as {@code real-all} or {@code both-cs}. */
    public String name() {
        return kind.prefix + owner();
    }

    /** The name in reports, such as "all real images" or "site mercy, own images". */
    public String label() {
        return kind.isPerSite() ? "site " + owner() + ", " + kind.label : kind.label;
    }

    /** The name of the site whose U-Net this is; several are joined with a plus. */
    public String owner() {
        return String.join("+", ownSites);
    }

    /** Whether the U-Net sees synthetic samples, if only in its pre-training. */
    public boolean usesSynthetic() {
        return kind == Kind.ASYNDGAN || kind == Kind.BOTH || kind == Kind.FINAL || kind == Kind.ADAPTED;
    }

    /** What a U-Net is trained on. */
    public enum Kind {
        /** The pooled real images of all sites. */
        REAL_ALL("real-all", "all real images"),
        /** A site's own real images. */
        OWN("own-", "own images"),
        /** The real images of all sites, by federated averaging. */
        FEDAVG("fedavg", "FedAvg"),

        /** AsynDGAN's synthetic images only. */
        ASYNDGAN("synthetic", "synthetic images"),
        /** A site's own images, after pre-training on AsynDGAN's. */
        BOTH("both-", "both"),
        /** FedAvg from a synthetic start: the U-Net of {@link #ASYNDGAN} after the rounds at the sites. */
        FINAL("final", "FedAvg from a synthetic start"),
        /** A site's own images, starting from the U-Net of {@link #FINAL}. */
        ADAPTED("adapted-", "final model, then own images");

        private final String prefix;
        private final String label;

        Kind(String prefix, String label) {
            this.prefix = prefix;
            this.label = label;
        }

        /** What reports call its training sets. */
        public String label() {
            return label;
        }

        /** What a sentence calls a U-Net of this kind. */
        public String description() {
            return switch (this) {
                case REAL_ALL -> "the U-Net from all real images";
                case OWN -> "the U-Net from the site's own images only";
                case FEDAVG -> "the U-Net from FedAvg with a random start";
                case ASYNDGAN -> "the U-Net from synthetic images only";
                case BOTH -> "the U-Net from synthetic images and then the site's own";
                case FINAL -> "the final model (fine-tuned by the run's sites)";
                case ADAPTED -> "the adapted final model (fine-tuned on the site's own images)";
            };
        }

        /** Whether each site has its own U-Net of this kind. */
        public boolean isPerSite() {
            return this == OWN || this == BOTH || this == ADAPTED;
        }
    }
}
