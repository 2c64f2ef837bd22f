/**
 * Types that all modules share. Depends only on the JDK.
 *
 * <p>Values: {@code FloatTensor} and {@code Seed}. Atomic writes: {@code WholeFile} and {@code FolderTree}. Error
 * messages: {@code CodedException}, {@code FileTrouble}, {@code JvmTrouble} and {@code PrintedUrl}.
 */
package org.asyndgan.base;
