package org.asyndgan.discriminator.worker;

import java.util.Optional;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.discriminator.approval.SiteDecisions;
import org.asyndgan.kafka.TransportException;
import org.asyndgan.kafka.link.SiteLink;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteManifest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and writes a site's manifests outside of its loop, with a connection for each call. */
record KafkaManifests(LinkSettings link, SiteId site, String session, SiteDecisions decisions)
        implements Announcer.Manifests {

    private static final Logger LOG = LoggerFactory.getLogger(KafkaManifests.class);

    @Override
    public boolean hasPublishedDecline(RunSettings run) {
        try (SiteLink topics = new SiteLink(link, run, site)) {
            return topics.latestManifest()
                    .map(SiteManifest::participation)
                    .equals(Optional.of(Announcer.DECLINED_BY_PERSON));
        } catch (TransportException e) {
            if (e.isRetriable()) {
                throw e;
            }
            LOG.warn("Cannot read the site's last state run={} because={}", run.name(), e.getMessage());
            return false;
        }
    }

    /** Most failures are only logged, because a run whose topics were deleted must not stop work on another run. */
    @Override
    public boolean publish(RunSettings run, Announcer.Announcement announcement, boolean onlyIfFirst) {
        try (SiteLink topics = new SiteLink(link, run, site)) {
            if (!onlyIfFirst || !topics.hasManifest()) {
                Announcer.Announcement sent = topics.hasSharedMasks() ? announcement.ofMember() : announcement;
                topics.present(sent.manifest(site, session));
                decisions.published(run, sent.participation());
            }
            return true;
        } catch (TransportException e) {
            if (e.isRetriable() || e.code() == ErrorCode.WORKER_FENCED) {
                throw e;
            }
            LOG.warn("Cannot publish the site's state run={} because={}", run.name(), e.getMessage());
            return false;
        }
    }
}
