/**
 * The state of a run as the live page shows it, built from the run's journal, events and previews.
 *
 * <p>Its size has a limit that does not depend on the length of the run or on what a site sends. It knows neither Kafka nor
 * HTTP.
 */
package org.asyndgan.live.view;
