/**
 * The interface between network definitions and the libraries that run them.
 *
 * <p>{@link org.asyndgan.nn.backend.Engine} selects one backend per process. The nd4j backend is in this package;
 * others are found by {@link java.util.ServiceLoader}. {@code MemoryEstimate} estimates memory before a run starts.
 */
package org.asyndgan.nn.backend;
