/**
 * The run file ({@code RunSettings}) and the messages between generator, sites and trainer, as validated values.
 *
 * <p>Their wire formats are in {@code schemas}, and their codecs in {@code transport}.
 */
package org.asyndgan.core.protocol;
