package org.asyndgan.kafka.codec;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.protocol.RunSettings;

/** Converts the weights of a run's U-Net. They are bare numbers, so a sender can choose neither layers nor shapes. */
record WeightCodec(RunSettings run) {

    long bytes() {
        return run.hasRounds()
                ? (long) Float.BYTES * new RunNetworks(run).uNet().parameterCount()
                : 0;
    }

    ByteBuffer encode(FloatTensor weights) {
        return RoundNetwork.bytesOf(weights);
    }

    FloatTensor decode(ByteBuffer bytes) {
        long expected = bytes();
        Fields.require(bytes.remaining() == expected, "the weights have %d bytes, not %d", bytes.remaining(), expected);
        float[] values = new float[bytes.remaining() / Float.BYTES];
        bytes.duplicate().order(ByteOrder.LITTLE_ENDIAN).asFloatBuffer().get(values);
        return FloatTensor.adopt(values, values.length);
    }

    int round(int round) {
        Fields.require(round >= 0 && round <= run.finalRound(), "the run has no round %d", round);
        return round;
    }
}
