package org.asyndgan.transport.codec;

import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.core.protocol.SiteManifest;
import org.asyndgan.schemas.ManifestMessage;

record ManifestCodec(SiteId site) implements Codec<SiteManifest, ManifestMessage> {

    @Override
    public ManifestMessage encode(SiteManifest manifest) {
        return new ManifestMessage(
                manifest.session(),
                manifest.presence() == SiteManifest.Presence.JOINED,
                manifest.images(),
                manifest.masks(),
                manifest.morphed(),
                Fields.encode(manifest.privacy()));
    }

    @Override
    public SiteManifest decode(ManifestMessage message) {
        return new SiteManifest(
                site,
                Fields.name("session", message.getSession()),
                message.getJoined() ? SiteManifest.Presence.JOINED : SiteManifest.Presence.LEFT,
                message.getImages(),
                message.getMasks(),
                message.getMorphed(),
                Fields.decode(message.getPrivacy()));
    }

    @Override
    public String key(SiteManifest manifest) {
        return site.slug();
    }
}
