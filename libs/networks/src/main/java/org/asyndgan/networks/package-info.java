/** Derives the networks and their memory from a run file. */
package org.asyndgan.networks;
