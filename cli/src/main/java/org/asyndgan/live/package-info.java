/**
 * The live page of a run: a Micronaut application that reads the run's topics and shows state, sites, losses, probe
 * images and scores.
 *
 * <p>It is read-only: training does not depend on it, and it can be stopped at any time. {@link
 * org.asyndgan.live.LiveWorker} starts it; {@link org.asyndgan.live.view.RunView} holds what is shown.
 */
package org.asyndgan.live;
