package org.asyndgan.generator.algorithm.mask;

import java.util.BitSet;
import org.asyndgan.imaging.image.CaseMask;

/**
 * The masks that a site has shared of one picture or volume.
 *
 * @param incomplete the classes that are not annotated, or only in part
 */
public record SharedCase(CaseMask mask, BitSet incomplete) {}
