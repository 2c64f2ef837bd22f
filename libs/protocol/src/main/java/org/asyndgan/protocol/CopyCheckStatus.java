package org.asyndgan.protocol;

/** The result of a site's copy check in a run. The centre learns nothing else about the check. */
public enum CopyCheckStatus {

    /** Every answered batch was checked, and none raised an alarm. */
    NO_ALARM,

    /** The check is disabled by the site's setting, or it skips most images. */
    OFF,

    /** A batch has raised an alarm. */
    ALARM;

    /** Combines two statuses. The order of precedence is {@code ALARM}, {@code OFF}, {@code NO_ALARM}. */
    public CopyCheckStatus and(CopyCheckStatus other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
