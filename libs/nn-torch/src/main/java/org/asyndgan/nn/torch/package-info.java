/**
 * The torch backend: networks on libtorch, with the same code for CPUs and NVIDIA GPUs.
 *
 * <p>{@code ForwardPass} evaluates the layers, and libtorch's autograd computes the gradients. Weights, gradients,
 * Adam's moments and activations stay on the device. A tensor is freed at the end of the call that created it, unless
 * it is {@code Retained}.
 */
package org.asyndgan.nn.torch;
