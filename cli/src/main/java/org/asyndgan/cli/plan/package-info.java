/**
 * Prepares a run on this machine before any process starts.
 *
 * <p>{@code RunFolder} holds its files and {@code LocalData} holds its images. {@code RunPlanner} chooses the settings
 * that were not given.
 */
package org.asyndgan.cli.plan;
