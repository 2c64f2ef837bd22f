/**
 * Estimates from a run's previews whether its images are still improving.
 *
 * <p>The live page and the report show the result. Training does not depend on it.
 */
package org.asyndgan.core.convergence;
