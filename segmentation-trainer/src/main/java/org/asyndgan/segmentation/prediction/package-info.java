/** Segments new images with a trained U-Net, without Kafka. {@code Prediction} processes a folder. */
package org.asyndgan.segmentation.prediction;
