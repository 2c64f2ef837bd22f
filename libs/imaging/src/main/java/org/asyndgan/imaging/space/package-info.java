/** Points and voxel grids in patient coordinates. */
package org.asyndgan.imaging.space;
