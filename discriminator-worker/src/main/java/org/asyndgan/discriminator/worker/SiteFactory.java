package org.asyndgan.discriminator.worker;

import io.micronaut.context.annotation.Factory;
import jakarta.inject.Singleton;
import java.nio.file.Path;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.discriminator.approval.SiteDecisions;
import org.asyndgan.runtime.setting.WorkerProperties;

@Factory
final class SiteFactory {

    @Singleton
    SiteDecisions decisions(WorkerProperties worker, SiteProperties properties) {
        return new SiteDecisions(
                new AuditLog(Path.of(worker.state()), properties.site().slug()));
    }
}
