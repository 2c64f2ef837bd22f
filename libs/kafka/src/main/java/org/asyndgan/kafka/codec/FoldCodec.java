package org.asyndgan.kafka.codec;

import java.util.Map;
import java.util.TreeMap;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.schemas.BatchIdField;
import org.asyndgan.schemas.CopyCheckField;
import org.asyndgan.schemas.DropField;
import org.asyndgan.schemas.FoldField;
import org.asyndgan.schemas.FoldMessage;
import org.asyndgan.schemas.MemberField;
import org.asyndgan.schemas.MemberStatus;

record FoldCodec() implements Codec<FoldRecord, FoldMessage> {

    /** Each site needs less than 8 KiB per record. With Kafka's overhead, this fits the 8 MiB of managed services. */
    private static final int MAX_BYTES = 7 << 20;

    @Override
    public FoldMessage encode(FoldRecord record) {
        Map<String, Long> positions = new TreeMap<>();
        record.positions().forEach((site, offset) -> positions.put(site.slug(), offset));
        return new FoldMessage(
                Fields.encode(record.made()),
                record.folds().stream().map(FoldCodec::field).toList(),
                record.drops().stream().map(FoldCodec::field).toList(),
                record.members().stream().map(FoldCodec::field).toList(),
                record.batches().stream().map(FoldCodec::field).toList(),
                positions,
                record.checksum(),
                record.engine());
    }

    @Override
    public FoldRecord decode(FoldMessage message) {
        Map<SiteId, Long> positions = new TreeMap<>();
        message.getPositions()
                .forEach((site, offset) -> positions.put(new SiteId(site), Fields.atLeast(0, "position", offset)));
        return new FoldRecord(
                Fields.decode(message.getMade()),
                message.getFolds().stream().map(FoldCodec::value).toList(),
                message.getDrops().stream().map(FoldCodec::value).toList(),
                message.getMembers().stream().map(FoldCodec::value).toList(),
                message.getBatches().stream().map(FoldCodec::value).toList(),
                positions,
                message.getChecksum(),
                message.getEngine());
    }

    @Override
    public String key(FoldRecord record) {
        return Long.toString(record.made().step());
    }

    @Override
    public long payloadBytes() {
        return MAX_BYTES;
    }

    private static FoldField field(FoldRecord.Fold fold) {
        return new FoldField(
                field(fold.batch()), fold.generatedAt(), fold.staleness(), fold.weight(), fold.offset(), fold.norm());
    }

    private static DropField field(FoldRecord.Drop drop) {
        return new DropField(field(drop.batch()), drop.offset(), Fields.encode(drop.why()));
    }

    private static MemberField field(FoldRecord.MemberChange change) {
        return new MemberField(
                change.site().slug(),
                MemberStatus.valueOf(change.status().name()),
                change.images(),
                CopyCheckField.valueOf(change.copyCheck().name()),
                change.masksEnd(),
                change.hasDenoiser(),
                change.keptSteps());
    }

    private static BatchIdField field(BatchId batch) {
        return new BatchIdField(batch.site().slug(), batch.sequence());
    }

    private static FoldRecord.Fold value(FoldField fold) {
        return new FoldRecord.Fold(
                value(fold.getBatch()),
                Fields.atLeast(0, "generatedAt", fold.getGeneratedAt()),
                Fields.atLeast(0, "staleness", fold.getStaleness()),
                Fields.finite("weight", fold.getWeight()),
                Fields.atLeast(0, "offset", fold.getOffset()),
                Fields.finite("norm", fold.getNorm()));
    }

    private static FoldRecord.Drop value(DropField drop) {
        return new FoldRecord.Drop(
                value(drop.getBatch()), Fields.atLeast(-1, "offset", drop.getOffset()), Fields.decode(drop.getWhy()));
    }

    private static FoldRecord.MemberChange value(MemberField member) {
        return new FoldRecord.MemberChange(
                new SiteId(member.getSite()),
                FoldRecord.Status.valueOf(member.getStatus().name()),
                (int) Fields.atLeast(0, "images", member.getImages()),
                CopyCheckStatus.valueOf(member.getCopyCheck().name()),
                Fields.atLeast(0, "masksEnd", member.getMasksEnd()),
                member.getHasDenoiser(),
                (int) Fields.atLeast(0, "keptSteps", member.getKeptSteps()));
    }

    private static BatchId value(BatchIdField batch) {
        return new BatchId(new SiteId(batch.getSite()), batch.getSequence());
    }
}
