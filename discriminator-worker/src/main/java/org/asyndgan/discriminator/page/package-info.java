/**
 * A site's own page: what it sent and received, what its discriminator scored, and buttons to pause or leave.
 *
 * <p>It shows real images, so it is served only to this machine and has no access to Kafka.
 */
package org.asyndgan.discriminator.page;
