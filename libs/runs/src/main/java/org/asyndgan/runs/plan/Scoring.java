package org.asyndgan.runs.plan;

import java.util.List;
import org.asyndgan.unet.TrainingSet;

/** The U-Nets that a local run compares with the one on its synthetic images. Each level includes the earlier ones. */
public enum Scoring {
    /** None. */
    SYNTHETIC_ONLY,
    /** One on all real images. */
    ALL_REAL,
    /** One on each site's real images. */
    EACH_SITE,
    /** One for each site that is pre-trained on the synthetic images, and then trained on the site's own. */
    EACH_SITE_PRETRAINED;

    /** Returns the training sets that need only real images. With one site, its own images are all real images. */
    public List<TrainingSet> baselines(List<String> sites) {
        return switch (this) {
            case SYNTHETIC_ONLY -> List.of();
            case ALL_REAL -> sites.size() > 1 ? List.of(TrainingSet.REAL_ALL) : TrainingSet.baselines(sites);
            case EACH_SITE, EACH_SITE_PRETRAINED -> TrainingSet.baselines(sites);
        };
    }
}
