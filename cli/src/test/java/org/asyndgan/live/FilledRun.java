package org.asyndgan.live;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.live.view.RunView;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.EventData;
import org.asyndgan.protocol.EventData.SiteStatus;
import org.asyndgan.protocol.EventData.SiteStep;
import org.asyndgan.protocol.EventData.Started;
import org.asyndgan.protocol.EventData.Stepped;
import org.asyndgan.protocol.EventData.Trained;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.Preview;
import org.asyndgan.protocol.RunEvent;
import org.asyndgan.protocol.SiteId;

/** Fills a view with deterministic data of a run in progress. */
final class FilledRun {

    private static final int SIZE = 64;

    private final RunView view;
    private final List<String> sites;
    private final Instant start;

    FilledRun(RunView view, List<String> sites, Instant start) {
        this.view = view;
        this.sites = sites;
        this.start = start;
    }

    private Instant at(long step) {
        return start.plusMillis(100 * step);
    }

    void begin(long steps) {
        event("generator", 0, "started, steps " + steps, new Started(1000, "nd4j", "17"));
        sites.forEach(site -> event("site/" + site, 0, "started", new SiteStatus(0, false)));
        List<FoldRecord.MemberChange> joined = sites.stream()
                .map(site -> new FoldRecord.MemberChange(
                        new SiteId(site),
                        FoldRecord.Status.JOINED,
                        40,
                        CopyCheckStatus.OFF,
                        40,
                        /* hasDenoiser= */ true))
                .toList();
        record(0, List.of(), joined, 0);
        joined.forEach(change ->
                event("generator", 0, "member, site " + change.site().slug() + ", status joined", EventData.NONE));
    }

    /** One step: every site but the silent one answers. */
    void step(long step, String silent) {
        List<FoldRecord.Fold> folds = new ArrayList<>();
        Map<SiteId, SiteStep> parts = new TreeMap<>();
        for (int i = 0; i < sites.size(); i++) {
            String site = sites.get(i);
            if (!site.equals(silent)) {
                folds.add(new FoldRecord.Fold(
                        new BatchId(new SiteId(site), step - 1), step - 1, i % 3, 1.0 / sites.size(), step, 1));
                double wave = Math.sin(step / 40.0 + i) / 4;
                parts.put(new SiteId(site), part(0.9 + wave + 0.2 * Math.sin(step * 7.7 + i), 0.02 + 0.01 * i));
            }
        }
        event("generator", step, "", new Stepped(10, 100, 1e-4, 0, parts));
        record(step, folds, List.of(), step);
    }

    private void record(long step, List<FoldRecord.Fold> folds, List<FoldRecord.MemberChange> joined, long next) {
        view.record(
                new FoldRecord(
                        new GeneratorVersion(1, step),
                        folds,
                        List.of(),
                        joined,
                        sites.stream()
                                .map(site -> new BatchId(new SiteId(site), next))
                                .toList(),
                        Map.of(),
                        0),
                at(step));
    }

    /** A site leaves, in journal and events. */
    void left(String site, long step) {
        record(
                step,
                List.of(),
                List.of(new FoldRecord.MemberChange(
                        new SiteId(site),
                        FoldRecord.Status.LEFT,
                        40,
                        CopyCheckStatus.OFF,
                        40,
                        /* hasDenoiser= */ true)),
                step);
        event("generator", step, "member, site " + site + ", status left", EventData.NONE);
    }

    /** Probe images that become less noisy with the steps. */
    void previews(long step, int probes, long steps) {
        for (int probe = 0; probe < probes; probe++) {
            byte[] labels = labels(20 + 4 * probe, 32 - 3 * probe);
            view.preview(new Preview(
                    new GeneratorVersion(1, step),
                    probe,
                    new SiteId(sites.get(probe % sites.size())),
                    LabelMap.of(SIZE, SIZE, 2, labels),
                    EightBit.decode(pixels(labels, step, (double) step / steps), 1, SIZE, SIZE)));
        }
    }

    /** A disc and two dots. */
    private static byte[] labels(int x, int y) {
        byte[] labels = new byte[SIZE * SIZE];
        for (int p = 0; p < labels.length; p++) {
            boolean isInside =
                    isWithin(p, x, y, 150) || isWithin(p, x + 18, y + 12, 40) || isWithin(p, x + 4, y - 18, 20);
            labels[p] = (byte) (isInside ? 1 : 0);
        }
        return labels;
    }

    private static boolean isWithin(int p, int x, int y, int square) {
        int row = p / SIZE;
        int dx = p % SIZE - x;
        int dy = row - y;
        return dx * dx + dy * dy < square;
    }

    /** Renders an image in which {@code share} is the fraction of signal, and the rest is noise. */
    private static byte[] pixels(byte[] labels, long seed, double share) {
        byte[] pixels = new byte[labels.length];
        SplittableRandom random = new SplittableRandom(seed);
        double clear = 0.1 + 0.9 * share;
        for (int p = 0; p < pixels.length; p++) {
            pixels[p] = (byte) ((1 - clear) * 32 * random.nextInt(8) + clear * (labels[p] == 1 ? 220 : 40));
        }
        return pixels;
    }

    static SiteStep part(double loss, double norm) {
        return new SiteStep(1, 0, norm, loss, 0.5, OptionalDouble.empty(), OptionalDouble.empty());
    }

    void event(String source, long step, String text, EventData data) {
        view.event(new RunEvent(source, at(step), step, text, data));
    }

    void segmentation(long steps) {
        for (long step = 1; step <= steps; step++) {
            event("segmenter", step, "", new Trained(step, 1.0 / step, 10));
        }
    }
}
