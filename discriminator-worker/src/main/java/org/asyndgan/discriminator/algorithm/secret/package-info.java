/**
 * Random numbers that follow from a site's secret, so that the site can repeat them and the centre cannot predict them.
 *
 * <p>{@code KeyedRandom} generates them. {@code SimulatedSecret} stands in for the secret in local runs.
 */
package org.asyndgan.discriminator.algorithm.secret;
