/**
 * The run file ({@code RunSettings}) and the messages between generator, sites and trainer, as validated values.
 *
 * <p>Their wire formats are in {@code schemas}, and their codecs in {@code kafka}.
 */
package org.asyndgan.protocol;
