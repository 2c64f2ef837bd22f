/** Access to users' files, whatever their format: listing folders, limits of size, and values that are remembered per file. */
package org.asyndgan.imaging.access;
