package org.asyndgan.kafka;

import java.util.ArrayDeque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes resources in reverse order. Failures are logged and do not stop the others. Not thread-safe. */
public final class Resources implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Resources.class);

    private final ArrayDeque<AutoCloseable> opened = new ArrayDeque<>();

    /** Takes ownership of a resource and returns it. */
    public <T extends AutoCloseable> T add(T resource) {
        opened.push(resource);
        return resource;
    }

    @Override
    public void close() {
        while (!opened.isEmpty()) {
            AutoCloseable resource = opened.pop();
            try {
                resource.close();
            } catch (Exception e) {
                LOG.warn(
                        "Failed to close resource={} because=\"{}\"",
                        resource.getClass().getSimpleName(),
                        e.toString());
            }
        }
    }
}
