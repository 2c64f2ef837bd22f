package org.asyndgan.worker.setting;

import io.micronaut.context.annotation.Factory;
import jakarta.inject.Singleton;
import org.asyndgan.transport.log.LinkSettings;

@Factory
final class LinkFactory {

    @Singleton
    LinkSettings link(LinkProperties properties) {
        return properties.settings();
    }
}
