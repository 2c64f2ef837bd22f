/**
 * The centre's side of the algorithm. It reaches Kafka only through the ports in {@code org.asyndgan.protocol.port}.
 *
 * <p>Read {@link org.asyndgan.generator.algorithm.GeneratorLoop} first. It polls for the sites' answers and passes them
 * to {@code folding}, which trains the generator. {@code image} renders images, {@code mask} stores the sites' masks and
 * generates new ones, and {@code dataset} combines both into the synthetic data set.
 */
package org.asyndgan.generator.algorithm;
