package org.asyndgan.nn.architecture;

import java.util.List;
import java.util.Map;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.network.Architecture;

/** A generator: its network, and how the network's inputs are made. {@link Architectures} lists the implementations. */
public interface GeneratorArchitecture extends Architecture {

    /** The output that is sent to the sites, [B, C, H, W] in [−1, 1]. */
    String IMAGE = "image";

    /** Makes the inputs for one image, with B = 1. Must be a pure function, so that a run can be replayed. */
    NamedTensors inputs(Condition condition);

    /**
     * Returns the gradient of a loss that the centre adds to the sites' losses. Like theirs, it is a mean over one batch. By default there is none.
     *
     * @return by output name; it must not include {@link #IMAGE}
     */
    default NamedTensors penaltyGradient(NamedTensors outputs) {
        return new NamedTensors(Map.of());
    }

    /** The root mean square of what a batch's outputs add to their drafts or class colours, before clipping; 0 for {@link ResnetGenerator}. */
    default double distanceFromDraft(NamedTensors outputs) {
        return 0;
    }

    /** The power of 2 by which height and width must be divisible. */
    int sizeMultiple();

    @Override
    default String name() {
        return "generator";
    }

    /**
     * What one image is generated from.
     *
     * @param mask one-hot, [1, K, H, W]
     * @param draft at the size of the mask, [1, C, H, W] in [−1, 1]; C is 0 for a generator that takes no draft
     * @param siteCode the embedding of the site whose style the image should have, [1, E, 1, 1]
     * @param seed the only source of randomness
     */
    record Condition(FloatTensor mask, FloatTensor draft, FloatTensor siteCode, long seed) {

        /** Creates a condition without a draft. */
        public Condition(FloatTensor mask, FloatTensor siteCode, long seed) {
            this(mask, mask.channels(0, 0), siteCode, seed);
        }

        /** The site code divided by √E, so that its length does not depend on E. */
        FloatTensor scaledSiteCode() {
            return siteCode.times(1 / Math.sqrt(siteCode.dim(1)));
        }
    }

    /**
     * The settings of a run from which a generator is built.
     *
     * @param classes mask classes K
     * @param siteCode length E of the site embedding, possibly 0
     * @param channels image channels C
     * @param width feature maps of the first convolution
     * @param blocks blocks at the lowest resolution, or layers of the refiner
     * @param dropout rate in [0, 1)
     * @param enlargement the side of a whole image divided by that of its draft
     * @param seesMask whether the refiner gets the mask besides the draft
     * @param isRgb whether the channels are the colours of a picture
     */
    record Options(
            int classes,
            int siteCode,
            int channels,
            int width,
            int blocks,
            double dropout,
            double enlargement,
            boolean seesMask,
            boolean isRgb) {

        public Options {
            if (classes < 1 || siteCode < 0 || channels < 1 || width < 1 || blocks < 1) {
                throw new IllegalArgumentException(
                        "A generator needs at least 1 class, a site code of length 0, 1 channel, width 1 and"
                                + " 1 block, but has " + List.of(classes, siteCode, channels, width, blocks));
            }
            if (!(dropout >= 0 && dropout < 1)) {
                throw new IllegalArgumentException("A dropout rate of " + dropout + " is not in [0, 1)");
            }
        }
    }
}
