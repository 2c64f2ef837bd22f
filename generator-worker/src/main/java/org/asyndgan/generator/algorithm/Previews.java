package org.asyndgan.generator.algorithm;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.generator.algorithm.mask.MaskLibrary;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.Preview;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;

/** Generates the images with which the centre follows a run. They depend only on the generator's state. */
public final class Previews {

    private static final int PREVIEWS = 8;
    private static final int PREVIEWS_PER_SITE = 2;

    private Previews() {}

    /** Previews are due after the first step, and then up to 100 times per run. */
    static boolean areDue(FoldRecord record, RunSettings run) {
        long step = record.made().step();
        return !record.folds().isEmpty() && (step == 1 || step % Math.max(10, run.steps() / 100) == 0);
    }

    /** Generates previews for the centre from fixed real masks and seeds. Sites that join later or are excluded do not renumber the other probes. */
    public static List<Preview> of(CentralGenerator generator) {
        MaskLibrary masks = generator.masks();
        Seed seed = new Seed(generator.run().seed()).at("preview");
        List<SiteId> shown = generator.members().keySet().stream()
                .sorted(Comparator.comparingLong(
                        site -> generator.members().get(site).since()))
                .limit(PREVIEWS / PREVIEWS_PER_SITE)
                .toList();
        List<Preview> previews = new ArrayList<>();
        for (SiteId site : shown) {
            List<MaskUse> uses = masks.choose(new BatchId(site, 0), Math.min(PREVIEWS_PER_SITE, masks.count(site)));
            for (LabelMap mask : masks.labels(site, uses)) {
                long[] noise = {seed.at("noise").at(previews.size()).value()};
                FloatTensor image = generator.sample(List.of(mask), site, noise).row(0);
                previews.add(new Preview(generator.version(), previews.size(), site, mask, image));
            }
        }
        previews.removeIf(
                preview -> !generator.members().get(preview.site()).status().allowsUse());
        return previews;
    }
}
