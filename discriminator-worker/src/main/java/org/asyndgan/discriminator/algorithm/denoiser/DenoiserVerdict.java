package org.asyndgan.discriminator.algorithm.denoiser;

/** Whether a site answers draft batches, and if not, why. The reason is not sent to the centre. */
public enum DenoiserVerdict {
    PASSED("it has passed the site's memorisation check"),
    FAILED("it has failed the site's memorisation check"),
    MEMORISED_EARLY(
            "it memorised patients before it had learnt the site's style. The data set gets no case in that style."
                    + " More steps will not help: add patients, and ask the centre for a new run. The measurements that follow are of the last weights that had not memorised"),
    POOR_STYLE(
            "it has not learnt what the site's images look like for a given mask, so its own would be shapeless or wrong."
                    + " The data set gets no case in the site's style. Add patients, or ask the centre for a run with more --draft-site-steps if that has limited the training"),
    DIVERGED("its training has diverged"),
    NOT_SAVED("its weights cannot be saved"),
    NOT_RESTORED("the site has already answered in this run, without it or from weights that are lost"),
    TOO_FEW_PATIENTS("the site has too few patients to check it for memorisation"),
    SIMILAR_HALVES(
            "the two halves of its patients have similar images, so that it could not detect memorisation."
                    + " Give each person one id in the patient column of manifest.csv, and crop away any text or border that the images share"),
    DECLINED("the site declines it"),
    NO_DRAFT("the run has no draft");

    private final String reason;

    DenoiserVerdict(String reason) {
        this.reason = reason;
    }

    /** Returns a sentence such as "The site uses no denoiser, because the run has no draft." */
    public String description() {
        return (this == PASSED ? "The site uses its denoiser, because " : "The site uses no denoiser, because ")
                + reason + ".";
    }
}
