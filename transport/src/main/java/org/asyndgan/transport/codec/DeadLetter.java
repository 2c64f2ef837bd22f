package org.asyndgan.transport.codec;

import java.util.Optional;
import org.asyndgan.core.protocol.Rejection;
import org.asyndgan.core.protocol.SiteId;

/**
 * Where a refused record lies, and why it was refused.
 *
 * @param site the site that it concerns, if any
 */
public record DeadLetter(String topic, long offset, Optional<SiteId> site, Rejection why) {}
