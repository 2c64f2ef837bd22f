package org.asyndgan.core.generator;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.core.protocol.BatchId;
import org.asyndgan.core.protocol.CopyCheckStatus;
import org.asyndgan.core.protocol.FoldRecord;
import org.asyndgan.core.protocol.MaskUse;
import org.asyndgan.core.protocol.Preview;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.protocol.SampleOrigin;
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.core.protocol.SiteShare;
import org.asyndgan.core.protocol.SyntheticSample;
import org.asyndgan.core.protocol.WeightsOrigin;
import org.asyndgan.core.protocol.Withdrawal;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;

/** Generates the synthetic data set and the previews. Both depend only on the generator's state. */
final class SyntheticDataset {

    private static final int PREVIEWS = 8;
    private static final int PREVIEWS_PER_SITE = 2;

    private final CentralGenerator generator;
    private final RunSettings run;
    private final MaskLibrary masks;
    private final DatasetPlan plan;

    SyntheticDataset(CentralGenerator generator) {
        this.generator = generator;
        this.run = generator.run();
        this.masks = generator.masks();
        this.plan = new DatasetPlan(run, masks, generator.state().learnt(run.weighting()));
    }

    /**
     * Generates the data set, one forward pass at a time, from the masks and styles of the learnt sites.
     *
     * @return false if the consumer has ended it early, by returning false
     */
    boolean samples(Predicate<List<SyntheticSample>> consumer) {
        SampleOrigin origin = origin();
        Seed seed = new Seed(run.seed()).at("release");
        int count = plan.count();
        return plan.render((labels, style, first) -> generate(labels, style, seed, first), (first, rendered) -> {
            List<SyntheticSample> samples = new ArrayList<>();
            for (TrainingSample sample : rendered) {
                int index = first + samples.size();
                SplittableRandom random = seed.at("id").at(index).random();
                String id = String.format("%016x%016x", random.nextLong(), random.nextLong());
                samples.add(new SyntheticSample(
                        generator.version(), id, index, count, sample.labels(), sample.image(), origin));
            }
            return consumer.test(samples);
        });
    }

    /** Describes the classes in which the new masks of {@link #samples} differ much from the real ones. */
    List<String> warnings() {
        return plan.warnings();
    }

    private SampleOrigin origin() {
        var privacy = generator.origin().flatMap(WeightsOrigin::privacy);
        return new SampleOrigin(
                run.seed(),
                generator.siteShares().values().stream()
                        .sorted(Comparator.comparingDouble(SiteShare::planned)
                                .thenComparingDouble(SiteShare::actual)
                                .reversed())
                        .toList(),
                count(CopyCheckStatus.NO_ALARM),
                count(CopyCheckStatus.ALARM),
                privacy,
                generator.initialOrigin(),
                withdrawals(),
                generator.state().revision());
    }

    private List<Withdrawal> withdrawals() {
        return generator.members().values().stream()
                .filter(member -> member.status().lacksConsent())
                .map(member -> new Withdrawal(member.until(), member.status() == FoldRecord.Status.QUARANTINED))
                .sorted(Comparator.comparingLong(Withdrawal::step))
                .toList();
    }

    private int count(CopyCheckStatus status) {
        return (int) generator.members().values().stream()
                .filter(member -> member.copyCheck() == status)
                .count();
    }

    /** Previews are due after the first step, and then up to 100 times per run. */
    static boolean isPreviewDue(FoldRecord record, RunSettings run) {
        long step = record.made().step();
        return !record.folds().isEmpty() && (step == 1 || step % Math.max(10, run.steps() / 100) == 0);
    }

    /** Generates previews for the centre from fixed real masks and seeds. Sites that join later or are excluded do not renumber the other probes. */
    List<Preview> previews() {
        Seed seed = new Seed(run.seed()).at("preview");
        List<SiteId> shown = generator.members().keySet().stream()
                .sorted(Comparator.comparingLong(
                        site -> generator.members().get(site).since()))
                .limit(PREVIEWS / PREVIEWS_PER_SITE)
                .toList();
        List<Preview> previews = new ArrayList<>();
        for (SiteId site : shown) {
            List<MaskUse> uses = masks.choose(new BatchId(site, 0), Math.min(PREVIEWS_PER_SITE, masks.count(site)));
            for (TrainingSample sample : generate(masks.labels(site, uses), site, seed, previews.size())) {
                previews.add(new Preview(generator.version(), previews.size(), site, sample.labels(), sample.image()));
            }
        }
        previews.removeIf(
                preview -> !generator.members().get(preview.site()).status().allowsUse());
        return previews;
    }

    private List<TrainingSample> generate(List<LabelMap> labels, SiteId style, Seed seed, int firstIndex) {
        long[] noise = new long[labels.size()];
        Arrays.setAll(noise, i -> seed.at("noise").at(firstIndex + i).value());
        FloatTensor images = generator.sample(labels, style, noise);
        int[] shape = Arrays.copyOfRange(images.shape(), 1, 4);
        return IntStream.range(0, labels.size())
                .mapToObj(i -> new TrainingSample(images.rows(i, i + 1).reshape(shape), labels.get(i)))
                .toList();
    }
}
