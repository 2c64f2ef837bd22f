/**
 * The commands of the centre: setting up a federation, planning a run, its workers, and its results.
 */
package org.asyndgan.cli.centre;
