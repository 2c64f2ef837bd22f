package org.asyndgan.discriminator.status;

/** What declining a run can still prevent. */
public enum DeclineEffect {
    NOTHING_LEAVES(
            "None of the site's data has left in this run, and after a decline none will. The run continues without the site. You can still approve it while it is open."),
    WITHDRAWS(
            "The site stops sending, and gets no final model. If the centre learns of the decline before it publishes the data set, that set leaves out the site's masks."
                    + " What has been sent cannot be recalled, and the generator keeps what it has learnt. You can approve the run again until the data set is published."),
    TOO_LATE(
            "It is too late to stay out of the data set, which the centre has published. A decline only ends the site's scores and weights, costs it the final model if it has none yet,"
                    + " and cannot be undone. To remove the site's data from the centre, ask the centre to erase the site."),
    NONE(
            "The run is closed, and none of the site's data has left in it. A decline only keeps the centre from opening it again without a person's approval.");

    private final String text;

    DeclineEffect(String text) {
        this.text = text;
    }

    public String text() {
        return text;
    }
}
