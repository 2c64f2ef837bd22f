package org.asyndgan.unet;

import java.util.ArrayList;
import java.util.List;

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

    /** Returns one baseline per site and, if there are several sites, one for all of them. */
    public static List<TrainingSet> baselines(List<String> sites) {
        List<TrainingSet> baselines = new ArrayList<>(sites.size() > 1 ? List.of(REAL_ALL) : List.of());
        baselines.addAll(of(Kind.OWN, sites));
        return baselines;
    }

    /** The name in tables and files, such as {@code real-all} or {@code both-cs}. */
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
