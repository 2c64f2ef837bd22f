package org.asyndgan.core.protocol;

/** The result of a site's copy check in a run. The centre learns nothing else about the check. */
public enum CopyCheckStatus {

    /** Every answered batch was checked, and none raised an alarm. */
    NO_ALARM,

    /** The check is off, by the site's setting or because the site has differential privacy. */
    OFF,

    /** A batch has raised an alarm. */
    ALARM;

    /** Combines two statuses: {@code ALARM} takes precedence over {@code OFF}, and that over {@code NO_ALARM}. */
    public CopyCheckStatus and(CopyCheckStatus other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
