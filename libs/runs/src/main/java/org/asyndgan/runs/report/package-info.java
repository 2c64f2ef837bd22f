/**
 * The reports of runs and evaluations, with all their HTML and pictures. They show real images.
 *
 * <p>{@code RunReport} holds the results, and lays them out.
 */
package org.asyndgan.runs.report;
