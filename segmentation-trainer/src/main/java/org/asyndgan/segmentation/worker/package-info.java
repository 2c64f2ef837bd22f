/**
 * The worker that trains a U-Net on a run's synthetic pairs and scores it on local real ones.
 *
 * <p>{@link org.asyndgan.segmentation.worker.SegmentationTrainer} starts it. Of the real pairs it publishes only counts
 * and scores.
 */
package org.asyndgan.segmentation.worker;
