/** Imports the paper's HDF5 files as site folders. */
package org.asyndgan.imaging.hdf5;
