/**
 * What leaves a site besides its gradients: the masks ({@code SharedMasks}) and the summary in its manifest.
 */
package org.asyndgan.discriminator.algorithm.outgoing;
