package org.asyndgan.lab.experiment;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.asyndgan.base.FolderTree;
import org.asyndgan.base.OnExit;
import org.asyndgan.base.format.Json;
import org.asyndgan.runs.dataset.RealFolder;
import org.asyndgan.runs.plan.LocalData;
import org.asyndgan.runs.plan.RunFolder;

/**
 * Scores exported files with {@code infra/monai/train.py}, which shares no network, normalisation or augmentation with the
 * product.
 *
 * @param command starts that script
 */
record Monai(List<String> command) {

    static final String HOW_TO_INSTALL = "The independent scores need Python with MONAI. Install it with"
            + " `micromamba create -y -p ./monai -c conda-forge monai pytorch-cpu nibabel pillow`, and then"
            + " `export MONAI_PYTHON=$PWD/monai/bin/python`.";

    /** An environment variable; a system property of this name takes precedence. */
    static final String PYTHON_VARIABLE = "MONAI_PYTHON";

    /** Looks for MONAI in the Python that {@code MONAI_PYTHON} names, or else in {@code python3}. */
    static Optional<Monai> find() {
        return in(System.getProperty(PYTHON_VARIABLE, System.getenv().getOrDefault(PYTHON_VARIABLE, "python3")));
    }

    private static Optional<Monai> in(String python) {
        Path script = Path.of(System.getProperty("org.asyndgan.home", "."), "infra", "monai", "train.py");
        try {
            // Any folder named monai in the working directory would satisfy "import monai".
            Process probe = new ProcessBuilder(python, "-c", "import monai.networks, nibabel, PIL")
                    .redirectErrorStream(true)
                    .redirectOutput(Redirect.DISCARD)
                    .start();
            return probe.onExit().join().exitValue() == 0
                    ? Optional.of(new Monai(List.of(python, "-u", script.toString())))
                    : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /**
     * Trains U-Nets on an export and on the run's real training cases, and tests them on its test cases. Each score is kept
     * in the run's folder under a hash of the files, so only new exports and seeds cost time.
     *
     * @param export a folder with {@code dataset.json}, {@code imagesTr} and {@code labelsTr}, and with the run's channels
     *     and classes
     * @param seeds the number of U-Nets per training set, 1 or more
     * @param progress receives the script's lines
     * @return the 2-D score and, for thin slices, the 3-D one
     * @throws IllegalStateException if the script fails
     */
    List<IndependentScore> score(RunFolder run, Path export, int seeds, Consumer<String> progress) {
        return score(run, List.of("--export=" + export, "--seeds=" + seeds), progress);
    }

    /** Scores the run's own data set. */
    List<IndependentScore> score(RunFolder run, int seeds, Consumer<String> progress) {
        return score(run, List.of("--seeds=" + seeds), progress);
    }

    private List<IndependentScore> score(RunFolder run, List<String> options, Consumer<String> progress) {
        Path folder = run.path().resolve("monai");
        // The script would call the launcher for this, which may be of another build.
        var real = new RealFolder(folder.resolve("real"));
        if (!real.exists()) {
            real.write(LocalData.of(run).folder().sites(), run.run());
        }
        try {
            Path result = Files.createTempFile(folder, "result", ".json");
            List<String> line = new ArrayList<>(command);
            line.addAll(List.of(run.path().toString(), "--json=" + result));
            line.addAll(options);
            Process script = new ProcessBuilder(line).redirectErrorStream(true).start();
            try (var _ = new OnExit(() -> {
                        script.destroy();
                        FolderTree.discard(result);
                    });
                    BufferedReader lines = script.inputReader(StandardCharsets.UTF_8)) {
                lines.lines().forEach(progress);
                int status = script.onExit().join().exitValue();
                if (status != 0) {
                    throw new IllegalStateException(
                            "MONAI could not score " + run.path() + ": its script ended with status " + status
                                    + ", for the reason above. Finished U-Nets are kept, so repeat the command.");
                }
                return List.of(Json.MAPPER.readValue(result.toFile(), IndependentScore[].class));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
