package org.asyndgan.discriminator.page;

import org.asyndgan.runtime.setting.Default;
import org.asyndgan.runtime.setting.SettingsGroup;

/**
 * Settings of a site's own page.
 *
 * @param dangerouslyOpenToOtherMachines serves the page to other machines, to which its secret and its real images
 *     then travel unencrypted
 */
@SettingsGroup(prefix = "asyndgan.site-page", worker = "site")
public record SitePageProperties(@Default("false") boolean dangerouslyOpenToOtherMachines) {}
