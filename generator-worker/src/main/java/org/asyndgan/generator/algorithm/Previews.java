package org.asyndgan.generator.algorithm;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.Preview;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;

/** Generates the images with which the centre follows a run. They depend only on the generator's state. */
public final class Previews {

    private static final int PREVIEWS = 8;
    private static final int PREVIEWS_PER_SITE = 2;
    private static final int MIN_STEPS_PER_PATCH = 10;

    private Previews() {}

    /** Previews are due after the first step, and then up to 50 times per run. They are whole images, so they are rarer if an image has many patches. */
    static boolean areDue(FoldRecord record, RunSettings run) {
        long step = record.made().step();
        int patchesPerSide = run.image().size() / run.patchSize();
        long interval = Math.max((long) MIN_STEPS_PER_PATCH * patchesPerSide * patchesPerSide, run.steps() / 50);
        return !record.folds().isEmpty() && (step == 1 || step % interval == 0);
    }

    /** Generates previews for the centre from fixed real masks and seeds. Sites that join later or are excluded do not renumber the other probes. */
    public static List<Preview> of(CentralGenerator generator) {
        List<SiteId> shown = generator.members().keySet().stream()
                .sorted(Comparator.comparingLong(
                        site -> generator.members().get(site).since()))
                .limit(PREVIEWS / PREVIEWS_PER_SITE)
                .toList();
        List<Preview> previews = new ArrayList<>();
        for (SiteId site : shown) {
            for (int number = 0;
                    number < Math.min(PREVIEWS_PER_SITE, generator.masks().count(site));
                    number++) {
                TrainingSample sample = generator.preview(site, number);
                previews.add(new Preview(generator.version(), previews.size(), site, sample.labels(), sample.image()));
            }
        }
        previews.removeIf(
                preview -> !generator.members().get(preview.site()).status().allowsUse());
        return previews;
    }
}
