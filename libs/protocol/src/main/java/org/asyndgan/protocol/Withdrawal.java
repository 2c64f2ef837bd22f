package org.asyndgan.protocol;

/**
 * A site that the generator was trained with, but that has stopped the use of its masks and style.
 *
 * @param step the last step that may have used the site's gradients or masks
 * @param isCopyAlarm true if the site has an unresolved copy alarm, false if it has declined the run
 */
public record Withdrawal(long step, boolean isCopyAlarm) {}
