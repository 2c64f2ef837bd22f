/** The variants of the method that a run file can name. The module nn implements them. */
package org.asyndgan.base.method;
