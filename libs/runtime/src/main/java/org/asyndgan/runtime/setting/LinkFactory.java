package org.asyndgan.runtime.setting;

import io.micronaut.context.annotation.Factory;
import jakarta.inject.Singleton;
import org.asyndgan.kafka.log.LinkSettings;

@Factory
final class LinkFactory {

    @Singleton
    LinkSettings link(LinkProperties properties) {
        return properties.settings();
    }
}
