package org.asyndgan.kafka.codec;

import org.asyndgan.protocol.SiteId;
import org.asyndgan.schemas.RevocationMessage;

record RevocationCodec() implements Codec<SiteId, RevocationMessage> {

    @Override
    public RevocationMessage encode(SiteId site) {
        return new RevocationMessage(site.slug());
    }

    @Override
    public SiteId decode(RevocationMessage message) {
        return new SiteId(message.getSite());
    }

    @Override
    public String key(SiteId site) {
        return site.slug();
    }
}
