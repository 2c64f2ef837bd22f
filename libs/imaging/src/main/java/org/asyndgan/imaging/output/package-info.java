/** Writes synthetic cases in the formats that a site's folder has, also on the grids of a user's own masks. */
package org.asyndgan.imaging.output;
