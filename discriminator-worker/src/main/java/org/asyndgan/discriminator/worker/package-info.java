/**
 * The application that runs at a site.
 *
 * <p>{@link org.asyndgan.discriminator.worker.DiscriminatorWorker} starts it. {@code RunReviewer} checks each run
 * against the policy and the data. {@code SiteRuns} selects one by those reviews and the decisions in the audit log, and
 * {@code Announcer} tells the centre. For the selected run, {@code SiteRole} connects the algorithm's loop to Kafka.
 * {@code DryRun} shows what would be published.
 */
package org.asyndgan.discriminator.worker;
