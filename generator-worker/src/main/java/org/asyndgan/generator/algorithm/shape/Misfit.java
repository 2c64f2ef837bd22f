package org.asyndgan.generator.algorithm.shape;

/**
 * How badly one new mask fits its template, for tracing a refusal to a site.
 *
 * @param template the index of the real case
 * @param amount from 0 up; each failed check adds 1
 */
public record Misfit(int template, double amount) {}
