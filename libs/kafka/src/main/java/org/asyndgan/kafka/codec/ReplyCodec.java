package org.asyndgan.kafka.codec;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.asyndgan.imaging.intensity.IntensityVerdict;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.protocol.RoundReply;
import org.asyndgan.protocol.SiteScore;
import org.asyndgan.schemas.ReplyMessage;
import org.asyndgan.schemas.SiteScoreField;
import org.asyndgan.schemas.UpdateField;

record ReplyCodec(WeightCodec weights) implements Codec<RoundReply, ReplyMessage> {

    private static final long NO_MODEL = -1;

    @Override
    public ReplyMessage encode(RoundReply reply) {
        return new ReplyMessage(
                reply.round(),
                reply.revision(),
                reply.keptModel().orElse(NO_MODEL),
                reply.score().map(this::encodeScore).orElse(null),
                reply.update()
                        .map(update -> new UpdateField(update.patients(), weights.encode(update.weights())))
                        .orElse(null),
                reply.sendsWeights(),
                reply.leaves(),
                switch (reply.intensities()) {
                    case UNCHECKED -> null;
                    case MATCH -> true;
                    case MISMATCH -> false;
                });
    }

    @Override
    public RoundReply decode(ReplyMessage message) {
        return new RoundReply(
                weights.round(message.getRound()),
                message.getRevision(),
                Optional.ofNullable(message.getScore()).map(this::decodeScore),
                Optional.ofNullable(message.getUpdate())
                        .map(update ->
                                new RoundReply.Update(update.getPatients(), weights.decode(update.getWeights()))),
                message.getKeptModel() == NO_MODEL ? OptionalLong.empty() : OptionalLong.of(message.getKeptModel()),
                message.getSendsWeights(),
                message.getLeaves(),
                Optional.ofNullable(message.getIntensitiesMatch())
                        .map(matches -> matches ? IntensityVerdict.MATCH : IntensityVerdict.MISMATCH)
                        .orElse(IntensityVerdict.UNCHECKED));
    }

    private SiteScoreField encodeScore(SiteScore score) {
        ClassTable classes = weights.run().classTable();
        List<Integer> omitted = IntStream.range(1, classes.classes())
                .filter(k -> score.omitted().contains(classes.name(k)))
                .boxed()
                .toList();
        return new SiteScoreField(score.dice(), score.ownDice(), score.optimistic(), omitted);
    }

    private SiteScore decodeScore(SiteScoreField score) {
        ClassTable classes = weights.run().classTable();
        List<String> omitted = IntStream.range(1, classes.classes())
                .filter(score.getOmitted()::contains)
                .mapToObj(classes::name)
                .toList();
        return new SiteScore(score.getDice(), score.getOwnDice(), score.getOptimistic(), omitted);
    }

    @Override
    public long payloadBytes() {
        return weights.bytes();
    }
}
