/**
 * Snapshots: a worker's state in one safetensors file, from which the worker resumes.
 *
 * <p>A file is written under a temporary name, synced and renamed. Its checksum is verified before use. The last three
 * are kept, so a corrupt one only costs a longer replay. A snapshot of a different training run is rejected.
 * {@code NetworkFile} is the format of exported weights.
 */
package org.asyndgan.runtime.checkpoint;
