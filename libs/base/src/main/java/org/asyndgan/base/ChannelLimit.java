package org.asyndgan.base;

/** The maximum number of channels of an image, on which the readers and the pre-trained denoiser must agree. */
public final class ChannelLimit {

    public static final int MAX = 8;

    private ChannelLimit() {}
}
