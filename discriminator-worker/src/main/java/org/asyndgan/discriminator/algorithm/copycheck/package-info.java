/**
 * Detects synthetic images that copy one of the site's real images. Read {@code CopyCheck} first.
 */
package org.asyndgan.discriminator.algorithm.copycheck;
