/** Decides which spellings name the same class, channel, column or site. */
package org.asyndgan.imaging.names;
