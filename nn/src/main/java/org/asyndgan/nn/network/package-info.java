/**
 * The API for training, saving and loading networks.
 *
 * <p>{@code Network} has the forward and backward passes and its {@code Parameters}. {@code Adam} and
 * {@code LearningRate} update them. {@code StateDictionary} and {@code SafeTensors} exchange weights with PyTorch.
 */
package org.asyndgan.nn.network;
