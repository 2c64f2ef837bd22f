package org.asyndgan.protocol.port;

import java.util.List;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteAnswer;
import org.asyndgan.protocol.SiteManifest;

/** Publishes a site's masks, manifests and answers. Each call returns when the log has stored the data. */
public interface SiteOutbox {

    /**
     * Publishes the masks that the log does not have yet.
     *
     * @param check runs before masks are sent, and repeatedly if that takes long; it may throw to abort
     * @throws RuntimeException ADG-128 if the site has shared other masks in this run
     */
    void share(List<SharedMask> masks, Runnable check);

    /**
     * Publishes a manifest. The first manifest of a session fences the site's older sessions.
     *
     * @throws RuntimeException ADG-121 if a newer session has published a manifest; nothing is sent
     */
    void present(SiteManifest manifest);

    /** Throws if an answer could not leave now, so that the caller need not record one that stays. */
    default void requireOpen() {}

    /** The position stored in the site's last answer; 0 if the log holds no answer. */
    long answered();

    /** Publishes an answer; {@code position} is the offset after the answered batch. */
    void answer(SiteAnswer answer, long position);
}
