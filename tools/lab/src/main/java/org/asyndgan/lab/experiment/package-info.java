/**
 * Measures the quality of the method. Not part of the distribution.
 *
 * <p>{@code QualityCommand} scores runs and their stages. {@code Gaussians} is the paper's toy problem.
 */
package org.asyndgan.lab.experiment;
