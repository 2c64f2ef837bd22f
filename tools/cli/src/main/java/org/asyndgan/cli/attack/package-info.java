/**
 * Membership inference, linkage and reconstruction attacks on a finished run.
 *
 * <p>{@code PrivacyAudit} runs all of them on one site; {@code Roc} measures their success.
 */
package org.asyndgan.cli.attack;
