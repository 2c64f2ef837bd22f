package org.asyndgan.discriminator.worker;

import io.micronaut.context.annotation.Requires;
import io.micronaut.health.HealthStatus;
import io.micronaut.management.health.indicator.HealthIndicator;
import io.micronaut.management.health.indicator.HealthResult;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.asyndgan.discriminator.approval.SiteDecisions;
import org.asyndgan.discriminator.status.RunOverview;
import org.asyndgan.discriminator.status.SiteStatus;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Mono;

/** Adds the {@link SiteStatus} to {@code /health}, as {@code site}. Staff may pass that to the centre, so it has no scores. */
@Singleton
@Requires(env = DiscriminatorWorker.KIND)
record SiteHealth(SiteDecisions decisions) implements HealthIndicator {

    @Override
    public Publisher<HealthResult> getResult() {
        return Mono.fromSupplier(this::result);
    }

    private HealthResult result() {
        var status = new SiteStatus(decisions.log());
        List<RunOverview> runs = status.runs();
        Map<String, Object> byRun = new LinkedHashMap<>();
        for (RunOverview run : runs) {
            String progress = run.progress()
                    .map(report -> report.text(Instant.now(), /* hasSteps= */ false))
                    .orElse("");
            byRun.put(
                    run.run(),
                    Map.of(
                            "state",
                            run.state(),
                            "progress",
                            progress,
                            "sent",
                            run.sent().text()));
        }
        return HealthResult.builder("site", HealthStatus.UP)
                .details(Map.of("state", status.label(runs), "runs", byRun))
                .build();
    }
}
