package org.asyndgan.discriminator.worker;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.asyndgan.discriminator.algorithm.round.SiteModels;
import org.asyndgan.discriminator.approval.SiteDecisions;
import org.asyndgan.discriminator.approval.SiteLayout;
import org.asyndgan.kafka.TransportException;
import org.asyndgan.kafka.link.LatestNetwork;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores the final model at a site that waits for its approved files. It reads no image and sends nothing. Not thread-safe. */
final class FinalModelFetcher {

    private static final Duration INTERVAL = Duration.ofSeconds(20);
    private static final Logger LOG = LoggerFactory.getLogger(FinalModelFetcher.class);

    private final LinkSettings link;
    private final SiteId site;
    private final SiteLayout layout;
    private final InstantSource clock;
    private final Map<RunSettings, LatestNetwork> networks = new HashMap<>();
    private final Map<RunSettings, Instant> dueAt = new HashMap<>();

    FinalModelFetcher(LinkSettings link, SiteId site, SiteLayout layout, InstantSource clock) {
        this.link = link;
        this.site = site;
        this.layout = layout;
        this.clock = clock;
    }

    /** Returns true if this call has stored the model. Throws ADG-511 if it cannot be written. */
    boolean fetch(RunSettings run) {
        if (clock.instant().isBefore(dueAt.getOrDefault(run, Instant.MIN))) {
            return false;
        }
        dueAt.put(run, clock.instant().plus(INTERVAL));
        Optional<RoundNetwork> model = newNetwork(run).filter(network -> network.round() == run.finalRound());
        model.ifPresent(network -> store(run, network));
        return model.isPresent();
    }

    /** Most failures are only logged, because a run whose topics were deleted must not stop work on another run. */
    private Optional<RoundNetwork> newNetwork(RunSettings run) {
        try {
            return networks.computeIfAbsent(run, first -> new LatestNetwork(link, run, site))
                    .readIfNew();
        } catch (TransportException e) {
            if (e.isRetriable()) {
                throw e;
            }
            LOG.warn("Cannot look for the final model run={} because={}", run.name(), e.getMessage());
            return Optional.empty();
        }
    }

    private void store(RunSettings run, RoundNetwork network) {
        Path folder = layout.of(run.name(), SiteLayout.RunPart.MODELS);
        SiteModels.keepUnscored(run, SiteDecisions.sha256(run), folder, network).forEach(line -> LOG.info("{}", line));
    }
}
