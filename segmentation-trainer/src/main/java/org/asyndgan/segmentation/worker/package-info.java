/**
 * The worker that trains a U-Net on a run's synthetic data set, and has the sites validate and fine-tune it.
 *
 * <p>{@link org.asyndgan.segmentation.worker.SegmentationTrainer} is the entry point. It reads no real image.
 */
package org.asyndgan.segmentation.worker;
