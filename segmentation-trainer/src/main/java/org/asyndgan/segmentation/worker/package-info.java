/**
 * The worker that trains a U-Net on a run's synthetic data set and evaluates it on local real cases.
 *
 * <p>{@link org.asyndgan.segmentation.worker.SegmentationTrainer} is the entry point. Only counts and scores are
 * published, never the real cases.
 */
package org.asyndgan.segmentation.worker;
