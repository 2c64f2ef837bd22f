/**
 * The commands for data on one machine. {@code demo} and {@code train} share {@code LocalOptions}, which plans a run
 * and starts it.
 */
package org.asyndgan.cli.local;
