/**
 * The application that runs at a site.
 *
 * <p>{@link org.asyndgan.discriminator.worker.DiscriminatorWorker} starts it. {@code SiteRuns} holds the site's state
 * in each run, based on {@code SitePolicy} and the decisions in the audit log. For the selected run {@code SiteRole}
 * loads the images and connects the algorithm's loop to Kafka. {@code DryRun} shows what would be
 * published.
 */
package org.asyndgan.discriminator.worker;
