package org.asyndgan.transport.codec;

import org.asyndgan.core.protocol.SiteAnswer;

/**
 * An answer as stored in a site's gradient topic.
 *
 * @param position offset after the answered batch in the site's batch topic
 */
public record PositionedAnswer(SiteAnswer answer, long position) {}
