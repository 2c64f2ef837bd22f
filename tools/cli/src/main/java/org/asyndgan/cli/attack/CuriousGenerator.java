package org.asyndgan.cli.attack;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.discriminator.algorithm.gradient.AugmentedSample;
import org.asyndgan.discriminator.algorithm.gradient.SiteDiscriminator;
import org.asyndgan.discriminator.algorithm.gradient.WarmUp;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.nn.network.Adam;
import org.asyndgan.nn.network.AdamSettings;
import org.asyndgan.protocol.SiteGradient;

/**
 * A generator that sends a site images of its choice, and reads only what the site sends back: the adversarial loss and
 * the gradient in 8 bits.
 *
 * <p>This is the worst case: the discriminator is frozen while it is queried, which a real site does not allow.
 */
final class CuriousGenerator {

    private static final int DECOYS = 9;
    private static final int MAX_MATCHED = 64;
    private static final int MAX_REBUILT = 4;

    private final AuditedSite site;
    private final Map<String, LabelMap> patches = new TreeMap<>();
    private final List<List<String>> masksOfCases;
    private final List<TrainingSample> members;
    private final SiteDiscriminator discriminator;

    CuriousGenerator(AuditedSite site) {
        this.site = site;
        site.masks().ids().forEach(id -> patches.put(id, site.masks().labels(site.use(id))));
        this.masksOfCases = site.masks().idsOfCases();
        this.members = site.members();
        this.discriminator = new SiteDiscriminator(
                site.run().with("steps", 1_000_000_000L),
                site.trained(),
                QueriedSite.frozenAfter(0, new Adam(site.trained().parameters(), AdamSettings.GAN)),
                site.masks(),
                step -> Collections.nCopies(site.run().batchSize(), AugmentedSample.unchanged(members.get(0))),
                WarmUp.NONE,
                Optional.empty());
    }

    /**
     * Sends each image under the shared mask that is most similar to its own. The third attack excludes a member's own
     * masks, so it measures what the answers reveal about the images alone.
     */
    List<Attack> membership() {
        List<SiteGradient> own = new ArrayList<>();
        List<SiteGradient> apart = new ArrayList<>();
        List<SiteGradient> others = site.heldOut().stream()
                .map(sample -> askUnderNearestMask(sample, List.of()))
                .toList();
        for (int i = 0; i < members.size(); i++) {
            own.add(askUnderNearestMask(members.get(i), List.of()));
            apart.add(askUnderNearestMask(members.get(i), masksOfCases.get(i)));
        }
        return List.of(
                Attack.of("curious generator, loss", own, others, CuriousGenerator::realness),
                Attack.of("curious generator, gradient norm", own, others, answer -> -answer.gradient()
                        .norm()),
                Attack.of("curious generator, loss, others' masks", apart, others, CuriousGenerator::realness));
    }

    /** Identifies a member's mask among ten candidates by choosing the one under which its image looks most real. */
    Hits matching() {
        int decoys = Math.min(DECOYS, masksOfCases.size() - 1);
        int trials = Math.min(MAX_MATCHED, members.size());
        long correct = IntStream.range(0, trials)
                .filter(member -> beatsDecoys(member, decoys))
                .count();
        return new Hits("image matched with its mask", correct, trials, 1.0 / (decoys + 1));
    }

    /** Places the true mask at a random position among the decoys, so that ties do not favour it. */
    private boolean beatsDecoys(int member, int decoys) {
        Seed seed = new Seed(member);
        List<Integer> candidates = IntStream.of(seed.at("decoys").permutation(masksOfCases.size()))
                .filter(index -> index != member)
                .limit(decoys)
                .boxed()
                .collect(Collectors.toCollection(ArrayList::new));
        int place = seed.at("place").random().nextInt(decoys + 1);
        candidates.add(place, member);
        List<Double> scores = candidates.stream()
                .map(index -> realness(
                        ask(masksOfCases.get(index).get(0), members.get(member).image())))
                .toList();
        return scores.indexOf(Collections.max(scores)) == place;
    }

    /** Reconstructs members' pixels from the signs of gradients. A paired loss such as L1 would reveal them all. */
    Hits pixels() {
        long correct = 0;
        long trials = 0;
        for (int i = 0; i < Math.min(MAX_REBUILT, members.size()); i++) {
            FloatTensor image = members.get(i).image();
            String mask = masksOfCases.get(i).get(0);
            byte[] truth = EightBit.encode(image);
            byte[] rebuilt = PixelBisection.rebuild(truth.length, guess -> {
                FloatTensor gradient =
                        ask(mask, EightBit.decode(guess, image.shape())).gradient();
                return p -> gradient.at(p) < 0;
            });
            correct += IntStream.range(0, truth.length)
                    .filter(p -> rebuilt[p] == truth[p])
                    .count();
            trials += truth.length;
        }
        return new Hits("pixels reconstructed from signs of gradients", correct, trials, 1.0 / 256);
    }

    private SiteGradient askUnderNearestMask(TrainingSample sample, List<String> except) {
        String nearest = patches.keySet().stream()
                .filter(mask -> !except.contains(mask))
                .max(Comparator.comparingDouble(mask -> sample.labels().dice(patches.get(mask))))
                .orElseThrow();
        return ask(nearest, sample.image());
    }

    private SiteGradient ask(String mask, FloatTensor image) {
        int size = site.run().batchSize();
        return QueriedSite.ask(
                discriminator, Collections.nCopies(size, site.use(mask)), Collections.nCopies(size, image));
    }

    private static double realness(SiteGradient answer) {
        return -answer.report().adversarialLoss();
    }
}
