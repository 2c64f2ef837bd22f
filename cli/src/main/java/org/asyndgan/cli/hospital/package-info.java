/**
 * The commands of a hospital's staff: running the site, deciding on runs, evaluating a result, and auditing privacy.
 */
package org.asyndgan.cli.hospital;
