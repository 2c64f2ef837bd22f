package org.asyndgan.imaging.scan;

/** How a picture is scaled if the run has no pixel spacing. What exceeds the input is cropped in training, and tiled in prediction. */
public enum Fit {
    /** Scales the longer side to the input size and keeps the aspect ratio, so that the input holds the whole picture. */
    RESIZE,
    /** Keeps the native resolution, or scales the shorter side to {@code loadSize}. */
    CROP
}
