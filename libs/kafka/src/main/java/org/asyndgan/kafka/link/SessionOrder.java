package org.asyndgan.kafka.link;

import java.util.LinkedHashSet;
import java.util.Set;

/** A site's sessions in order of first manifest, so that an older worker's late manifest cannot fence a newer worker. */
final class SessionOrder {

    /** The centre can forge any number of manifests, so only the latest sessions are kept. */
    static final int MAX_SESSIONS = 256;

    private final Set<String> sessions = new LinkedHashSet<>();
    private String latest = "";
    private long lastOffset = -1;

    /** Ignores a manifest that is read again, because a forgotten session would then appear to be new. */
    void add(String session, long offset) {
        if (offset <= lastOffset) {
            return;
        }
        lastOffset = offset;
        if (sessions.add(session)) {
            latest = session;
        }
        if (sessions.size() > MAX_SESSIONS) {
            sessions.remove(sessions.iterator().next());
        }
    }

    boolean hasNewerThan(String session) {
        return sessions.contains(session) && !latest.equals(session);
    }
}
