package org.asyndgan.discriminator.worker;

/** Stops a site's loop before it sends data. The caller discards the loop and calls {@link SiteRuns#deactivate}. */
final class ConsentEndedException extends RuntimeException {

    private static final long serialVersionUID = 1;
}
