/**
 * The engine-independent definition of a network.
 *
 * <p>A forward function over symbolic {@code Value}s records a {@code Graph}, which each engine executes. Inputs,
 * outputs and their gradients are passed as {@code NamedTensors}.
 */
package org.asyndgan.nn.graph;
