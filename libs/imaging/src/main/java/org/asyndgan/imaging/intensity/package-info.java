/** Measures the intensities of each class in real and in synthetic cases, and compares them. */
package org.asyndgan.imaging.intensity;
