/**
 * The typical size, place and intensity of classes, as a run file holds them.
 *
 * <p>These values read no data. The package {@code inspect} measures them, and compares data with them.
 */
package org.asyndgan.imaging.profile;
