/**
 * A site's audit log, which is also the only store of the operators' decisions.
 *
 * <p>The worker, its page and the command {@code asyndgan runs} all append to one file, and the worker follows what the
 * others write. {@link org.asyndgan.discriminator.approval.AuditLog} is the file; {@link
 * org.asyndgan.discriminator.approval.SiteDecisions} derives approvals and pauses from it.
 */
package org.asyndgan.discriminator.approval;
