/**
 * Snapshots: the state of a worker in one safetensors file, from which it starts again.
 *
 * <p>A file is written under another name, forced to disk and renamed. Its checksum is compared before anything in it is
 * used. The last three are kept, so a damaged one costs a longer replay. A snapshot of another training is refused.
 * {@code NetworkFile} is the format of exported and initial weights.
 */
package org.asyndgan.core.checkpoint;
