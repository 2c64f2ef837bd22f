package org.asyndgan.transport.codec;

import java.util.Optional;
import org.asyndgan.core.protocol.Rejection;
import org.asyndgan.core.protocol.SiteId;

/** The location of a rejected record and the reason for rejecting it. */
public record DeadLetter(String topic, long offset, Optional<SiteId> site, Rejection why) {}
