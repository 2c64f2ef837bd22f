package org.asyndgan.kafka.codec;

import java.util.Optional;
import org.asyndgan.protocol.Rejection;
import org.asyndgan.protocol.SiteId;

/** The location of a rejected record and the reason for rejecting it. */
public record DeadLetter(String topic, long offset, Optional<SiteId> site, Rejection why) {}
