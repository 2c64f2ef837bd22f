package org.asyndgan.lab.bench;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runs.plan.RunFolder;

/**
 * A run that finishes in seconds, using two sites with generated test images and the smallest networks. Each site has
 * enough patients for a denoiser, so the first sixth of the steps trains the draft network.
 *
 * @param root folder for images and runs
 * @param properties worker properties, keyed by full name, such as {@code asyndgan.engine.backend}
 * @param side of the image files, in pixels; the networks see them at 16
 * @param casesOfLargest the number of images at the last site; the first has 20
 */
record TinyRun(Path root, RunSettings settings, Map<String, String> properties, int side, int casesOfLargest) {

    /** JVM options for fast start-up, which dominates these workers' CPU time. */
    static final List<String> JAVA = List.of("-Xmx256m", "-Xms128m", "-XX:TieredStopAtLevel=1");

    static final List<String> SITES = List.of("east", "west");
    static final String LARGEST_SITE = SITES.get(1);
    static final String LARGEST_SITE_ROLE = "site-" + LARGEST_SITE;
    static final long SEGMENTATION_STEPS = 300;

    /** Long enough to be killed in, and with a baseline and one probe of the stopping rule. */
    static final long DENOISER_STEPS = 150;

    static TinyRun of(Path root, String name, FoldMode mode, long steps, Map<String, String> properties) {
        RunSettings settings = RunSettings.DEFAULT
                .with(Map.of("name", name, "mode", mode, "steps", steps, "batchSize", 2, "image.size", 16))
                .with(Map.of("draft.unchecked", true, "draft.siteSteps", DENOISER_STEPS))
                .with(Map.of("generator.width", 4, "generator.blocks", 1, "generator.dropout", 0.5))
                .with(Map.of("discriminator.width", 4, "discriminator.layers", 1))
                .with(Map.of("segmentation.steps", SEGMENTATION_STEPS, "segmentation.batchSize", 2))
                .with(Map.of("segmentation.width", 4, "segmentation.depth", 2));
        return new TinyRun(root, settings, properties, 32, 40);
    }

    TinyRun with(String path, Object value) {
        return new TinyRun(root, settings.with(path, value), properties, side, casesOfLargest);
    }

    /**
     * Gives the largest site so many masks that it shares them in several writes, between which it can be killed. Its
     * images are not resized: among so many, a blurred edge would match an honest answer's and raise a copy alarm.
     */
    TinyRun withManyMasks() {
        return new TinyRun(root, settings, properties, 16, 500);
    }

    Path runs() {
        return root.resolve("runs");
    }

    /** Returns the run's folder, which exists once {@link #workers} has created it. */
    RunFolder folder() {
        return RunFolder.existing(runs(), settings.name());
    }

    /** Writes the images and opens the run. No worker is started yet. */
    ManagedWorkers workers(LocalStack stack) {
        Path images = root.resolve("images");
        for (int i = 0; i < SITES.size(); i++) {
            Squares.write(images.resolve(SITES.get(i)), side, i == 0 ? 20 : casesOfLargest, new SplittableRandom(i));
        }
        return new ManagedWorkers(stack, settings, images, RunFolder.create(runs(), settings.name()), properties, JAVA);
    }
}
