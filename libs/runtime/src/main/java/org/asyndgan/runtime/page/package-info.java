/** The security filters of every worker's HTTP server, and the PNG rendering that the site's page and the reports share. */
package org.asyndgan.runtime.page;
