/**
 * What a site does once the data set is published: it scores the trainer's U-Net, may fine-tune it, and keeps the result.
 *
 * <p>Read {@code SiteRounds} first. {@code RoundData} decides which patients are scored, and {@code SiteModels} holds the U-Nets.
 */
package org.asyndgan.discriminator.algorithm.round;
