/** Where a site stands in a run, and the rules by which that changes. It is pure: no file, clock or connection. */
package org.asyndgan.discriminator.stage;
