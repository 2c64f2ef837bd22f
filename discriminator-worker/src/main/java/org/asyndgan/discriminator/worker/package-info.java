/**
 * The application that runs at a site.
 *
 * <p>{@link org.asyndgan.discriminator.worker.DiscriminatorWorker} starts it. {@code RunReviewer} checks each run
 * against the policy and the data. {@code SiteDriver} moves each run through its stages, and {@code Announcer} tells the
 * centre. {@code SiteTask} does the work of the selected run's stage, whose data leaves only through {@code ConsentGate}.
 * {@code DryRun} shows what would be published.
 */
package org.asyndgan.discriminator.worker;
