/**
 * A local Kafka broker and schema registry, for single-machine runs and tests.
 *
 * <p>{@link org.asyndgan.localstack.LocalStack} starts both: the broker in this process, the registry in a child
 * process. Both listen on 127.0.0.1 only and keep their data across restarts.
 */
package org.asyndgan.localstack;
