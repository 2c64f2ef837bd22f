/**
 * Types that all modules share. Depends only on the JDK.
 *
 * <p>Values: {@code FloatTensor}, {@code Seed} and {@code Sha256}. Atomic writes: {@code AtomicFile} and
 * {@code FolderTree}. Error messages: {@code CodedException}, {@code FileErrors}, {@code JvmErrors} and
 * {@code RedactedUrl}.
 */
package org.asyndgan.base;
