package org.asyndgan.core.generator;

import static org.asyndgan.core.generator.CentralGenerator.partition;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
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
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.MaskMixer;

/** Generates the synthetic data set and the previews. Both depend only on the generator's state. */
final class SyntheticDataset {

    private static final int PREVIEWS = 8;
    private static final int PREVIEWS_PER_SITE = 2;

    private final CentralGenerator generator;
    private final RunSettings run;
    private final MaskLibrary masks;
    private final MaskComparison comparison = new MaskComparison();

    SyntheticDataset(CentralGenerator generator) {
        this.generator = generator;
        this.run = generator.run();
        this.masks = generator.masks();
    }

    /**
     * Generates the data set, one forward pass at a time, from the masks and styles of the learnt sites.
     *
     * @return false if the consumer has ended it early, by returning false
     */
    boolean samples(Predicate<List<SyntheticSample>> consumer) {
        SampleOrigin origin = origin();
        Seed seed = new Seed(run.seed()).at("release");
        Map<SiteId, Integer> quotas = quotas();
        List<SiteId> sites = List.copyOf(quotas.keySet());
        List<SiteId> withBodies = sites.stream().filter(this::sharesBodies).toList();
        List<Chunk> chunks = plan(quotas, withBodies.isEmpty() || withBodies.equals(sites));
        int count = chunks.stream().mapToInt(chunk -> chunk.uses().size()).sum();
        Optional<MaskMixer> mixer = run.generator().realMasks() || sites.isEmpty()
                ? Optional.empty()
                : Optional.of(new MaskMixer(masks.all(sites), run.image().body(), seed.at("masks")));
        int index = 0;
        for (Chunk chunk : chunks) {
            List<LabelMap> labels = mixer.isPresent()
                    ? newMasks(mixer.get(), sites, chunk, index)
                    : masks.labels(chunk.site(), chunk.uses());
            List<SyntheticSample> samples = new ArrayList<>();
            for (TrainingSample sample : generate(labels, chunk.style(), seed, index)) {
                SplittableRandom random = seed.at("id").at(index).random();
                String id = String.format("%016x%016x", random.nextLong(), random.nextLong());
                boolean hasBody = withBodies.contains(chunk.site());
                LabelMap mask = run.image().body() ? BodyMask.removed(sample.labels()) : sample.labels();
                FloatTensor image =
                        hasBody ? BodyMask.withCleanBackground(sample.image(), sample.labels()) : sample.image();
                samples.add(new SyntheticSample(generator.version(), id, index++, count, mask, image, origin));
            }
            if (!consumer.test(samples)) {
                return false;
            }
        }
        return true;
    }

    private List<LabelMap> newMasks(MaskMixer mixer, List<SiteId> sites, Chunk chunk, int firstIndex) {
        int firstOfSite = sites.stream()
                .limit(sites.indexOf(chunk.site()))
                .mapToInt(masks::count)
                .sum();
        List<LabelMap> labels = new ArrayList<>();
        for (MaskUse use : chunk.uses()) {
            int template = firstOfSite + masks.indexOf(chunk.site(), use);
            MaskMixer.Mixed mixed = mixer.mix(template, firstIndex + labels.size());
            comparison.add(masks.labels(chunk.site(), List.of(use)).get(0), mixed.mask());
            labels.add(new Dihedral(use.flip()).of(mixed.mask()));
        }
        return labels;
    }

    /** Describes the classes in which the new masks of {@link #samples} differ much from the real ones. */
    List<String> warnings() {
        int body = run.image().body() ? 1 : 0;
        return comparison.warnings(k -> k == body ? "body" : run.classTable().name(k - body));
    }

    /**
     * Divides the masks and the styles of the samples among the learnt sites in proportion to π_j. Each mask is used
     * once per round: first in its own site's style, then, if allowed, in the other sites' until they have their share.
     */
    private List<Chunk> plan(Map<SiteId, Integer> quotas, boolean swapsStyles) {
        List<SiteId> sites = List.copyOf(quotas.keySet());
        int[] spare = sites.stream()
                .mapToInt(site -> quotas.get(site) - masks.count(site))
                .toArray();
        // A network caches buffers for four pass sizes. Use a quarter of the rows so that they total one full pass.
        int rows = Math.max(1, run.rowsPerPass() / 4);
        List<Chunk> chunks = new ArrayList<>();
        for (SiteId site : sites) {
            List<List<MaskUse>> rounds =
                    partition(masks.choose(new BatchId(site, 0), quotas.get(site)), masks.count(site));
            for (int round = 0; round < rounds.size(); round++) {
                for (List<MaskUse> uses : partition(rounds.get(round), rows)) {
                    int style = (sites.indexOf(site) + round) % sites.size();
                    while (round > 0 && spare[style] <= 0) {
                        style = (style + 1) % sites.size();
                    }
                    spare[style] -= round > 0 ? uses.size() : 0;
                    chunks.add(new Chunk(site, swapsStyles ? sites.get(style) : site, uses));
                }
            }
        }
        return chunks;
    }

    /** If so, class 0 is air in this site's style, whereas in the others' it includes the patient. */
    private boolean sharesBodies(SiteId site) {
        return run.image().body() && masks.all(List.of(site)).stream().anyMatch(mask -> mask.histogram()[1] > 0);
    }

    private Map<SiteId, Integer> quotas() {
        Map<SiteId, Double> shares = generator.state().learnt(run.weighting());
        int allMasks = shares.keySet().stream().mapToInt(masks::count).sum();
        int count = run.generator().samples() == 0 ? allMasks : run.generator().samples();
        Map<SiteId, Integer> quotas = new TreeMap<>();
        double sharesSoFar = 0;
        for (SiteId site : shares.keySet()) {
            long start = Math.round(count * sharesSoFar);
            sharesSoFar += shares.get(site);
            quotas.put(site, (int) (Math.round(count * sharesSoFar) - start));
        }
        return quotas;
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

    /** The input of one forward pass: masks of {@code site}, generated in the style of {@code style}. */
    private record Chunk(SiteId site, SiteId style, List<MaskUse> uses) {}
}
