/**
 * The API for training, saving and loading networks.
 *
 * <p>An {@code Architecture} opens a {@code Network}, which has the passes and the {@code Parameters}. {@code Adam} and
 * {@code LearningRate} update them. {@code StateDictionary} and {@code SafeTensors} exchange weights with PyTorch.
 */
package org.asyndgan.nn.network;
