/**
 * Images without a network: {@link org.asyndgan.core.painting.ClassStatistics} measures a site's intensities, and
 * {@link org.asyndgan.core.painting.Painter} fills masks with them.
 */
package org.asyndgan.core.painting;
