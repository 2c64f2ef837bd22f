package org.asyndgan.core.protocol;

/** What a site's copy check has found in a run. It is all that the centre learns of the check. */
public enum CopyCheckStatus {

    /** Every answered batch was checked, and none raised an alarm. */
    NO_ALARM,

    /** The check is off, by the site's setting or because the site has differential privacy. */
    OFF,

    /** A batch has raised an alarm. */
    ALARM;

    /** The status of a run that has had both: an alarm is never forgotten, and neither is a period without the check. */
    public CopyCheckStatus and(CopyCheckStatus other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
