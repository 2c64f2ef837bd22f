/**
 * The soak test and the JMH benchmark.
 *
 * <p>{@code SoakCommand} kills workers during small runs and audits their journals. {@code NetworkBenchmark} times
 * single networks.
 */
package org.asyndgan.lab.bench;
