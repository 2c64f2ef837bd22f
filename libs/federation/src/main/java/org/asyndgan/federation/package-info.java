/**
 * Certificates, passwords, ACLs and kits of the organisations in a federation, independent of any run.
 *
 * <p>{@link org.asyndgan.federation.Federation} manages the operator's folder, which has one
 * {@link org.asyndgan.federation.Kit} per party. {@code AccessRules} defines each party's ACLs, and
 * {@link org.asyndgan.federation.RegistryProxy} makes the schema registry read-only for everyone but the operator.
 */
package org.asyndgan.federation;
