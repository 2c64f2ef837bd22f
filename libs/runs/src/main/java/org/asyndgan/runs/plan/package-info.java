/**
 * Prepares a run on this machine before any process starts.
 *
 * <p>{@code RunFolder} holds its files, {@code RunData} its frozen cases, and {@code LocalData} their statistics and prepared images.
 * {@code RunPlanner} chooses the settings
 * that were not given.
 */
package org.asyndgan.runs.plan;
