/**
 * Compute kernels: native convolutions, parallel loops and their buffers.
 *
 * <p>Only this package uses ND4J. Convolutions run in oneDNN. Everything else is a JIT-vectorised loop over heap
 * arrays, measured up to ten times faster than ND4J's operations. For gradient checks, the build generates a
 * double-precision copy of this module.
 */
package org.asyndgan.nn.kernel;
