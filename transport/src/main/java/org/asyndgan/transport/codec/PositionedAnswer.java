package org.asyndgan.transport.codec;

import org.asyndgan.core.protocol.SiteAnswer;

/**
 * An answer as it stands in a site's topic of gradients.
 *
 * @param position offset after the answered batch in the site's topic of batches
 */
public record PositionedAnswer(SiteAnswer answer, long position) {}
