/**
 * Turns a mask into an image: {@code GeneratorInput} prepares the network's input, and {@code CaseRenderer} generates
 * whole pictures and volumes.
 */
package org.asyndgan.generator.algorithm.image;
