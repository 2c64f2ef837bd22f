/**
 * The state of a run as the live page shows it, built from the run's journal, events and previews.
 *
 * <p>Memory use is bounded regardless of the length of the run or of what a site sends. The package does not depend on
 * Kafka or HTTP.
 */
package org.asyndgan.live.view;
