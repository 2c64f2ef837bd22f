package org.asyndgan.kafka.codec;

import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteManifest;
import org.asyndgan.schemas.CopyCheckField;
import org.asyndgan.schemas.ManifestMessage;
import org.asyndgan.schemas.ParticipationField;

record ManifestCodec(SiteId site) implements Codec<SiteManifest, ManifestMessage> {

    @Override
    public ManifestMessage encode(SiteManifest manifest) {
        return new ManifestMessage(
                manifest.session(),
                ParticipationField.valueOf(manifest.participation().state().name()),
                manifest.participation().reason(),
                manifest.images(),
                manifest.masks(),
                CopyCheckField.valueOf(manifest.copyCheck().name()),
                manifest.hasDenoiser(),
                manifest.participation().trainingPercent(),
                manifest.keptSteps());
    }

    @Override
    public SiteManifest decode(ManifestMessage message) {
        return new SiteManifest(
                site,
                Fields.name("session", message.getSession()),
                new Participation(
                        ParticipationState.valueOf(message.getState().name()),
                        message.getReason(),
                        message.getTrainingPercent()),
                message.getImages(),
                message.getMasks(),
                CopyCheckStatus.valueOf(message.getCopyCheck().name()),
                message.getHasDenoiser(),
                (int) Fields.atLeast(0, "keptSteps", message.getKeptSteps()));
    }

    @Override
    public String key(SiteManifest manifest) {
        return site.slug();
    }
}
