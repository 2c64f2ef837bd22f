/**
 * Training passes that stay on an engine's device, from the augmentation to the loss.
 *
 * <p>Images and labels are uploaded, and only losses and image gradients come back. {@code DeviceTraining} is the
 * entry point. On an engine without it, the callers do the same work in Java.
 */
package org.asyndgan.nn.device;
