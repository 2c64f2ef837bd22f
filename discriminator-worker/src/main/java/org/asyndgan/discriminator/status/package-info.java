/** What a site's records say about its runs. The page, {@code runs}, {@code /health} and {@code train} all show this. */
package org.asyndgan.discriminator.status;
