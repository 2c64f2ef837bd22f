package org.asyndgan.imaging.dataset;

/** How a picture is scaled if the run has no pixel spacing. Training uses random crops; prediction tiles the image. */
public enum Fit {
    /** Scales the shorter side to the input size and keeps the aspect ratio. */
    RESIZE,
    /** Keeps the native resolution, or scales the shorter side to {@code loadSize}. */
    CROP
}
