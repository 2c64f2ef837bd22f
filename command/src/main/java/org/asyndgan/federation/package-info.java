/**
 * Certificates, passwords, access rights and kits of the organisations in a federation. Nothing here knows a run.
 *
 * <p>{@link org.asyndgan.federation.Federation} is the operator's folder, with one {@link org.asyndgan.federation.Kit} for each
 * party. {@code AccessRules} lists what a party may do at the brokers, and {@link org.asyndgan.federation.RegistryProxy} makes the
 * schema registry read-only for all but the operator.
 */
package org.asyndgan.federation;
