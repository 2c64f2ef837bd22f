package org.asyndgan.kafka.codec;

import org.asyndgan.protocol.SiteAnswer;

/**
 * An answer as stored in a site's gradient topic.
 *
 * @param position offset after the answered batch in the site's batch topic
 */
public record PositionedAnswer(SiteAnswer answer, long position) {}
