package org.asyndgan.nn.network;

/**
 * Adam's optimiser state.
 *
 * @param steps the number of steps taken so far, t
 * @param firstMoment m, one element per parameter
 * @param secondMoment v, one element per parameter
 */
@SuppressWarnings("ArrayRecordComponent") // passed between optimiser and snapshot, never compared
public record AdamState(long steps, float[] firstMoment, float[] secondMoment) {}
