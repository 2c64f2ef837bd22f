package org.asyndgan.kafka.codec;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.schemas.NetworkMessage;

record NetworkCodec(WeightCodec weights) implements Codec<RoundNetwork, NetworkMessage> {

    @Override
    public NetworkMessage encode(RoundNetwork network) {
        return new NetworkMessage(
                network.round(),
                network.revision(),
                network.shrunk(),
                network.updates(),
                weights.encode(network.weights()));
    }

    @Override
    public RoundNetwork decode(NetworkMessage message) {
        FloatTensor values = weights.decode(message.getWeights());
        Fields.require(values.isFinite(), "a weight is not finite");
        return new RoundNetwork(
                weights.round(message.getRound()),
                message.getRevision(),
                message.getShrunk(),
                message.getUpdates(),
                values);
    }

    @Override
    public long payloadBytes() {
        return weights.bytes();
    }
}
