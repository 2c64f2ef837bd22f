/**
 * The soak test and the JMH benchmarks.
 *
 * <p>{@code SoakCommand} kills workers during small runs and audits their journals. {@code NetworkBenchmark} times
 * single networks, and {@code PipelineBenchmark} end-to-end training.
 */
package org.asyndgan.lab.bench;
