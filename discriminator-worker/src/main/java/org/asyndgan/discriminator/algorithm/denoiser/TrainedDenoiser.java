package org.asyndgan.discriminator.algorithm.denoiser;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Sha256;
import org.asyndgan.discriminator.algorithm.denoiser.ReconstructionAttack.Reconstruction;
import org.asyndgan.nn.diffusion.BodyMeans;

/**
 * The frozen result of a {@link DenoiserTraining}, whether it has passed its check or not. None of it may leave the site.
 *
 * @param steps the number of steps that were trained
 * @param keptStep the step of the weights, at most {@code steps}
 * @param weights of both halves, [2, parameters]
 * @param closest the best reconstructions of patients by the half that has trained on them, best first
 */
public record TrainedDenoiser(
        long steps,
        long keptStep,
        FloatTensor weights,
        BodyMeans means,
        RareClasses rare,
        MemorisationCheck check,
        List<Reconstruction> closest) {

    public TrainedDenoiser {
        closest = List.copyOf(closest);
    }

    static FloatTensor inHalves(float[] weights) {
        return FloatTensor.adopt(weights, PatientSplit.HALVES, weights.length / PatientSplit.HALVES);
    }

    /** Identifies the weights; never 0. */
    public long fingerprint() {
        ByteBuffer bytes = ByteBuffer.allocate(weights.size() * Float.BYTES);
        bytes.asFloatBuffer().put(weights.buffer());
        return HexFormat.fromHexDigitsToLong(Sha256.hex(bytes.array()), 0, 2 * Long.BYTES) | 1;
    }
}
