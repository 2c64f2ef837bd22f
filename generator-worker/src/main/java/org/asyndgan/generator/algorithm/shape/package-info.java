/**
 * Makes new masks from the shapes of real ones.
 *
 * <p>Start at {@code OrganChoice}. It sorts the classes into organs and lesions by a {@code MaskTrial} of each sorting,
 * which measures {@code Plausibility}. A {@code MaskModel} takes its organs from an {@code Atlas}, and its lesions from
 * {@code Donors}. Axes are ordered slice, row, column; a picture is a volume with one slice.
 */
package org.asyndgan.generator.algorithm.shape;
