package org.asyndgan.core.generator;

import static org.asyndgan.core.generator.CentralGenerator.partition;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.asyndgan.base.Seed;
import org.asyndgan.core.protocol.BatchId;
import org.asyndgan.core.protocol.MaskUse;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.protocol.SharedMask;
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.MaskMixer;

/** The mask and the style of each sample of a synthetic data set. They do not depend on the generator's weights. */
public final class DatasetPlan {

    private final RunSettings run;
    private final MaskLibrary masks;
    private final Map<SiteId, Double> shares;
    private final MaskComparison comparison = new MaskComparison();

    DatasetPlan(RunSettings run, MaskLibrary masks, Map<SiteId, Double> shares) {
        this.run = run;
        this.masks = masks;
        this.shares = shares;
    }

    /** Returns the plan of a run in which all these sites take part to the end. */
    public static DatasetPlan of(RunSettings run, Map<SiteId, List<SharedMask>> sites) {
        MaskLibrary library = new MaskLibrary(run);
        Map<SiteId, Integer> images = new TreeMap<>();
        sites.forEach((site, shared) -> {
            for (int offset = 0; offset < shared.size(); offset++) {
                library.add(shared.get(offset), offset);
            }
            library.freeze(site, shared.size());
            images.put(site, shared.size() / run.image().views());
        });
        return new DatasetPlan(run, library, run.weighting().weigh(images));
    }

    int count() {
        return quotas().values().stream().mapToInt(Integer::intValue).sum();
    }

    /**
     * Renders the samples in order, a few at a time, and removes the body class from their masks.
     *
     * @param consumer receives the index of the first sample, and the samples
     * @return false if the consumer has ended it early, by returning false
     */
    public boolean render(Renderer renderer, BiPredicate<Integer, List<TrainingSample>> consumer) {
        Map<SiteId, Integer> quotas = quotas();
        List<SiteId> sites = List.copyOf(quotas.keySet());
        List<SiteId> withBodies = sites.stream().filter(masks::hasBodies).toList();
        Seed seed = new Seed(run.seed()).at("release").at("masks");
        Optional<MaskMixer> mixer = run.generator().realMasks() || sites.isEmpty()
                ? Optional.empty()
                : Optional.of(new MaskMixer(masks.all(sites), run.image().body(), seed));
        int index = 0;
        for (Chunk chunk : plan(quotas, withBodies.isEmpty() || withBodies.equals(sites))) {
            List<LabelMap> labels = mixer.isPresent()
                    ? newMasks(mixer.get(), sites, chunk, index)
                    : masks.labels(chunk.site(), chunk.uses());
            List<TrainingSample> samples = renderer.render(labels, chunk.style(), index).stream()
                    .map(sample -> withoutBody(sample, withBodies.contains(chunk.site())))
                    .toList();
            if (!consumer.test(index, samples)) {
                return false;
            }
            index += samples.size();
        }
        return true;
    }

    private TrainingSample withoutBody(TrainingSample sample, boolean hasBody) {
        return new TrainingSample(
                hasBody ? BodyMask.withCleanBackground(sample.image(), sample.labels()) : sample.image(),
                run.image().body() ? BodyMask.removed(sample.labels()) : sample.labels());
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

    /** Describes the classes in which the new masks of {@link #render} differ much from the real ones. */
    List<String> warnings() {
        int body = run.image().body() ? 1 : 0;
        return comparison.warnings(k -> k == body ? "body" : run.classTable().name(k - body));
    }

    /**
     * Divides the masks and the styles of the samples among the sites in proportion to π_j. Each mask is used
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

    private Map<SiteId, Integer> quotas() {
        int allMasks = shares.keySet().stream().mapToInt(masks::count).sum();
        double count = (double) run.samples(allMasks);
        Map<SiteId, Integer> quotas = new TreeMap<>();
        double sharesSoFar = 0;
        for (SiteId site : shares.keySet()) {
            long start = Math.round(count * sharesSoFar);
            sharesSoFar += shares.get(site);
            quotas.put(site, (int) (Math.round(count * sharesSoFar) - start));
        }
        return quotas;
    }

    /** Makes the images of consecutive samples. */
    @FunctionalInterface
    public interface Renderer {

        /** Returns each mask with an image in the style of a site. */
        List<TrainingSample> render(List<LabelMap> labels, SiteId style, int firstIndex);
    }

    /** The input of one forward pass: masks of {@code site}, generated in the style of {@code style}. */
    private record Chunk(SiteId site, SiteId style, List<MaskUse> uses) {}
}
