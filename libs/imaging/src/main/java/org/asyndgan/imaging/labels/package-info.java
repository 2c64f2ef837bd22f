/**
 * What the values in label files mean.
 *
 * <p>{@code LabelReader} converts palettes and colours to values, {@code LabelMapping} applies the user's rules to these, and
 * {@code ClassTable} converts the result to a run's classes.
 */
package org.asyndgan.imaging.labels;
