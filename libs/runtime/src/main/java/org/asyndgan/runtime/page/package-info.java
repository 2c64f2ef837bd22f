/**
 * The parts that all web pages share: static files, PNG rendering, time series and security filters.
 *
 * <p>Each page has a controller in its own module. Shared styles and scripts are the resources of this package.
 */
package org.asyndgan.runtime.page;
