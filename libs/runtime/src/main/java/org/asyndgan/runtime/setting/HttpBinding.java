package org.asyndgan.runtime.setting;

import io.micronaut.context.event.BeanCreatedEvent;
import io.micronaut.context.event.BeanCreatedEventListener;
import io.micronaut.http.server.HttpServerConfiguration;
import jakarta.inject.Singleton;

/** Applies {@link HttpProperties} to Micronaut's HTTP server. */
@Singleton
final class HttpBinding implements BeanCreatedEventListener<HttpServerConfiguration> {

    private static final int RANDOM_PORT = -1;

    private final HttpProperties properties;

    HttpBinding(HttpProperties properties) {
        this.properties = properties;
    }

    @Override
    public HttpServerConfiguration onCreated(BeanCreatedEvent<HttpServerConfiguration> event) {
        HttpServerConfiguration server = event.getBean();
        server.setHost(properties.host());
        server.setPort(properties.port() == 0 ? RANDOM_PORT : properties.port());
        return server;
    }
}
