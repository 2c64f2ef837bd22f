/**
 * Turns a mask into an image: {@code DraftSampler} samples its draft, {@code GeneratorInput} prepares the
 * refiner's input, and {@code CaseRenderer} generates
 * whole pictures and volumes.
 */
package org.asyndgan.generator.algorithm.image;
