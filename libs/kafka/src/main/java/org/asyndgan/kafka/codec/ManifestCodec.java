package org.asyndgan.kafka.codec;

import org.asyndgan.protocol.ClassStatistics;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteManifest;
import org.asyndgan.schemas.CopyCheckField;
import org.asyndgan.schemas.ManifestMessage;
import org.asyndgan.schemas.ParticipationField;

record ManifestCodec(SiteId site, RunSettings run) implements Codec<SiteManifest, ManifestMessage> {

    @Override
    public ManifestMessage encode(SiteManifest manifest) {
        return new ManifestMessage(
                manifest.session(),
                ParticipationField.valueOf(manifest.participation().state().name()),
                manifest.participation().reason(),
                manifest.images(),
                manifest.masks(),
                CopyCheckField.valueOf(manifest.copyCheck().name()),
                Fields.encode(manifest.privacy()),
                Fields.encode(manifest.statistics()));
    }

    @Override
    public SiteManifest decode(ManifestMessage message) {
        ClassStatistics statistics = Fields.decode(message.getStatistics());
        statistics.requireShape(run.classes(), run.channels());
        return new SiteManifest(
                site,
                Fields.name("session", message.getSession()),
                new Participation(ParticipationState.valueOf(message.getState().name()), message.getReason()),
                message.getImages(),
                message.getMasks(),
                CopyCheckStatus.valueOf(message.getCopyCheck().name()),
                Fields.decode(message.getPrivacy()),
                statistics);
    }

    /** An entry of the statistics has 2 + 3 C floats. Its indices and lengths take less than three more. */
    @Override
    public long payloadBytes() {
        return (long) run.classes() * run.channels() * (5 + 3L * run.channels()) * Float.BYTES;
    }

    @Override
    public String key(SiteManifest manifest) {
        return site.slug();
    }
}
