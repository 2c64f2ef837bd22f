package org.asyndgan.generator.algorithm.image;

import org.asyndgan.protocol.SiteId;

/**
 * What the generator needs to imitate one site.
 *
 * @param hasBodies whether its site shares bodies; without them, class 0 includes the patient
 */
public record Style(SiteId site, Painter painter, boolean hasBodies) {}
