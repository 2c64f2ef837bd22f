package org.asyndgan.discriminator.page;

import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.context.annotation.Context;
import io.micronaut.context.annotation.Requires;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.core.bind.annotation.Bindable;

/**
 * Settings of a site's own page.
 *
 * @param dangerouslyOpenToOtherMachines lets anyone who can reach the port view real images, approve runs, and pause or
 *     shut down the site; there is no login
 */
@Context
@Requires(env = "site")
@Introspected
@ConfigurationProperties("asyndgan.site-page")
public record SitePageProperties(
        @Bindable(defaultValue = "false") boolean dangerouslyOpenToOtherMachines) {}
