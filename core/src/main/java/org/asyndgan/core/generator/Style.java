package org.asyndgan.core.generator;

import org.asyndgan.core.painting.Painter;
import org.asyndgan.core.protocol.SiteId;

/**
 * What the generator needs to imitate one site.
 *
 * @param hasBodies whether it was trained on masks with a body; class 0 is then air, and otherwise includes the patient
 */
public record Style(SiteId site, Painter painter, boolean hasBodies) {}
