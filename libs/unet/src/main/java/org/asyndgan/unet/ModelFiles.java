package org.asyndgan.unet;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.unet.TrainingSet.Kind;

/** The names of the U-Nets in the folder of a trainer, a local run, an evaluation or a site's model. A name only locates a file, and {@link #kindOf} says what it holds. */
public final class ModelFiles {

    /** The U-Net that has seen only synthetic images or, in an evaluation, the recommended one. */
    public static final String NETWORK = "network.safetensors";

    /** The U-Net after the rounds at the sites. Prediction prefers it. */
    public static final String FINAL = "final.safetensors";

    /** The U-Net from one site's own images. */
    public static final String OWN = "own.safetensors";

    /** The metadata of {@link #OWN} that counts the training patients whom it has not seen. */
    public static final String WITHHELD_PATIENTS = "withheldPatients";

    /** The metadata of a trainer's U-Nets that counts the synthetic samples. */
    public static final String SAMPLES = "samples";

    /** What to tell a user who has asked for the final model, and got the U-Net from synthetic images. */
    public static final String NOT_FINE_TUNED =
            "It is not a fine-tuned final model, which exists only once the rounds are over, and only if a site has sent weights.";

    /** The metadata that names a U-Net's {@link Kind}. */
    static final String KIND = "kind";

    private ModelFiles() {}

    /** What a U-Net was trained on; empty if its file does not say. */
    public static Optional<Kind> kindOf(NetworkFile file) {
        return Arrays.stream(Kind.values())
                .filter(kind -> kind.name().equals(file.metadata().get(KIND)))
                .findFirst();
    }

    /** What a sentence calls the U-Net in a file. */
    public static String describe(NetworkFile file) {
        return kindOf(file).map(Kind::description).orElse("a network of unknown kind");
    }

    /** Says which run a U-Net is from, and what it was trained on. */
    public static String describe(Path path, NetworkFile file) {
        String origin =
                file.run().map(run -> " is from run " + run.name() + ", and").orElse("");
        return path + origin + " holds " + describe(file);
    }

    /** The folder of a site's U-Nets within a state folder. */
    public static Path ofSite(Path state, String run, String site) {
        return state.resolve(run).resolve("model-" + site).toAbsolutePath();
    }
}
