package org.asyndgan.kafka.codec;

import java.util.Map;
import java.util.TreeMap;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.intensity.ClassChannel;
import org.asyndgan.imaging.intensity.SyntheticMedians;
import org.asyndgan.imaging.intensity.SyntheticMedians.Median;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.schemas.MedianField;
import org.asyndgan.schemas.NetworkMessage;

record NetworkCodec(WeightCodec weights) implements Codec<RoundNetwork, NetworkMessage> {

    private static final int MAX_MEDIAN_BYTES = 20;

    @Override
    public NetworkMessage encode(RoundNetwork network) {
        return new NetworkMessage(
                network.round(),
                network.revision(),
                network.shrunk(),
                network.updates(),
                weights.encode(network.weights()),
                new TreeMap<>(network.medians().medians())
                        .entrySet().stream()
                                .map(one -> new MedianField(
                                        one.getKey().classIndex(),
                                        one.getKey().channel(),
                                        one.getValue().value(),
                                        one.getValue().cases()))
                                .toList(),
                network.medians().isOwnStyle());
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
                values,
                decodeMedians(message));
    }

    private SyntheticMedians decodeMedians(NetworkMessage message) {
        Map<ClassChannel, Median> medians = new TreeMap<>();
        for (MedianField median : message.getMedians()) {
            int k = median.getClassIndex();
            int c = median.getChannel();
            Fields.require(k >= 1 && k < classes(), "class %d is out of range", k);
            Fields.require(c >= 0 && c < weights.run().channels(), "channel %d is out of range", c);
            medians.put(new ClassChannel(k, c), new Median(median.getValue(), median.getCases()));
        }
        return new SyntheticMedians(medians, message.getOwnStyle());
    }

    private int classes() {
        return weights.run().image().labels().size();
    }

    @Override
    public long payloadBytes() {
        return weights.bytes()
                + (long) MAX_MEDIAN_BYTES * classes() * weights.run().channels();
    }
}
