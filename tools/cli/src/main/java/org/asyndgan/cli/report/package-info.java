/** The results of a run: {@code report.json}, {@code report.html}, and the synthetic data set with its data card. */
package org.asyndgan.cli.report;
