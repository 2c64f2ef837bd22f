package org.asyndgan.unet;

import java.nio.file.Path;

/** The names of the U-Nets in the folder of a trainer, a local run, an evaluation or a site's model. */
public final class ModelFiles {

    /** The U-Net that has seen only synthetic images or, in an evaluation, the recommended one. */
    public static final String NETWORK = "network.safetensors";

    /** The U-Net after the rounds at the sites. Prediction prefers it. */
    public static final String FINAL = "final.safetensors";

    /** The U-Net from one site's own images. */
    public static final String OWN = "own.safetensors";

    /** The metadata of {@link #OWN} that counts the training patients whom it has not seen. */
    public static final String WITHHELD_PATIENTS = "withheldPatients";

    private ModelFiles() {}

    /** The folder of a site's U-Nets within a state folder. */
    public static Path ofSite(Path state, String run, String site) {
        return state.resolve(run).resolve("model-" + site).toAbsolutePath();
    }
}
