package org.asyndgan.discriminator.approval;

/** What an {@link AuditEntry} records. */
public enum AuditEvent {
    /** The worker has started; the details are its settings and its policy. */
    STARTED,
    /**
     * The worker has reviewed a run. The text says what would leave the site, and the details are the terms that an
     * approval is bound to. If the site cannot join the run, the text gives the reason and the details are empty.
     */
    SEEN,
    /** A person has approved a run under the terms in the details. The text is the hash of the review. */
    APPROVED,
    /** The worker has approved a run, as its policy allows. Valid only while automatic approval is enabled. */
    AUTO_APPROVED,
    /** A person has declined a run, or withdrawn its approval. The worker repeats a decline that the log has lost. */
    DECLINED,
    /** The brokers have stored the decline of a run that the site had joined. The text is the reported state. */
    WITHDRAWN,
    /** The site takes part in no run until {@link #RESUMED} or, if this is a copy alarm, until {@link #ACKNOWLEDGED}. */
    PAUSED,
    /** Has the same effect as {@link #PAUSED}, and also makes the running worker exit. */
    SHUT_DOWN,
    /** Ends a pause, but no alarm. */
    RESUMED,
    /** A person has looked into the site's alarms, which ends them. A pause goes on. */
    ACKNOWLEDGED,
    /** The site's stage in a run has changed. The text is what the centre learns of it. */
    STATE,
    /** The site has finished training its denoiser for a run, or trains none. The text gives the verdict, and the details any warning. */
    DENOISER,
    /** The site is about to share masks in a run for the first time. The text is the fingerprint of its data. */
    SHARING,
    /** The details count the masks and answers sent in a run so far. */
    SENT,
    /** The generator has published the data set of a run that the site has joined, so a decline can no longer change it. */
    PUBLISHED,
    /** The site is about to reply to the trainer. The text says what leaves, and the details give the round and the totals. */
    REPLIED,
    /** The site has stored the final model without a score, because it waits for its approved files. */
    MODEL_STORED,

    /** The run and its rounds are finished, or it is replaced, or has been absent for a day. This ends its approval. */
    CLOSED,
    /** A person has deleted the cached images and the trained networks from the state folder. */
    PURGED,

    /**
     * A restriction could not be saved, or a line cannot be read. It could have been any restriction, so this is a pause
     * and an alarm, and ends all approvals. Only a person can then approve the runs that the site has seen.
     */
    LOST,
    /** Never written; represents the start of an entry that forbids nothing, as a kill or a full disk leaves it. */
    INTERRUPTED,
    /** Never written; represents any other line that is not a valid entry. */
    UNREADABLE
}
