package org.asyndgan.protocol;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.intensity.SyntheticMedians;

/**
 * The U-Net that the trainer sends to the sites in one round.
 *
 * @param round in {@link #VALIDATION} the sites score it, in the following {@code segmentation.rounds} they fine-tune
 *     it, and in {@link RunSettings#finalRound} they keep it
 * @param revision of the data set that the first network was trained on
 * @param shrunk whether round 1 began with mostly random weights, because the sites' Dice scores are poor
 * @param updates the number of the sites' updates that have been averaged in all rounds so far
 * @param weights all parameters of the run's U-Net, [P]
 * @param medians in the validation, what the receiving site compares with its own intensities
 */
public record RoundNetwork(
        int round, int revision, boolean shrunk, int updates, FloatTensor weights, SyntheticMedians medians) {

    /** The round of the network that has seen only synthetic images. */
    public static final int VALIDATION = 0;

    /** Creates a network without medians. */
    public RoundNetwork(int round, int revision, boolean shrunk, int updates, FloatTensor weights) {
        this(round, revision, shrunk, updates, weights, SyntheticMedians.NONE);
    }

    public RoundNetwork with(SyntheticMedians other) {
        return new RoundNetwork(round, revision, shrunk, updates, weights, other);
    }

    /** The weights as little-endian float32. */
    public static ByteBuffer bytesOf(FloatTensor weights) {
        ByteBuffer bytes = ByteBuffer.allocate(Float.BYTES * weights.size()).order(ByteOrder.LITTLE_ENDIAN);
        bytes.asFloatBuffer().put(weights.buffer());
        return bytes;
    }

    /** The CRC-32C of the weights' bytes. */
    public long checksum() {
        CRC32C checksum = new CRC32C();
        checksum.update(bytesOf(weights));
        return checksum.getValue();
    }

    /** Says what happens in a round, such as "fine-tuning, round 2 of 5". */
    public static String describe(int round, RunSettings run) {
        if (round == VALIDATION) {
            return "validating the data set";
        }
        return round == run.finalRound()
                ? "scoring the final model"
                : "fine-tuning, round " + round + " of " + run.segmentation().rounds();
    }
}
