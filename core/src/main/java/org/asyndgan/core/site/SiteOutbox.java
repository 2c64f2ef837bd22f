package org.asyndgan.core.site;

import java.util.List;
import org.asyndgan.core.protocol.SharedMask;
import org.asyndgan.core.protocol.SiteAnswer;
import org.asyndgan.core.protocol.SiteManifest;

/** Where a site's masks, manifest and answers go out. A call returns when the log has stored what was sent. */
public interface SiteOutbox {

    /**
     * Publishes the masks that the log does not have yet.
     *
     * @throws RuntimeException ADG-128 if the site has shared other masks in this run
     */
    void share(List<SharedMask> masks);

    /**
     * Publishes a manifest. The first one of a session takes the site's name over from older sessions.
     *
     * @throws RuntimeException ADG-121, and nothing is sent, if another session has presented itself after this one
     */
    void present(SiteManifest manifest);

    /** The position that the site's last answer names; 0 if the log holds no answer. */
    long answered();

    /** @param position the offset after the answered batch */
    void answer(SiteAnswer answer, long position);
}
