/**
 * Measures the quality of the method. Not part of the distribution.
 *
 * <p>{@code QualityCommand} scores runs and their stages. {@code Monai} adds the scores of an independent network.
 */
package org.asyndgan.lab.experiment;
