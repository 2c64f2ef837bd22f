/** What can be wrong with a data set: a {@code DatasetException} if it is unusable, and otherwise a {@code Warning}. */
package org.asyndgan.imaging.problem;
