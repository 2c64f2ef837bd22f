package org.asyndgan.experiment.audit;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.core.protocol.BatchId;
import org.asyndgan.core.protocol.EightBitGradient;
import org.asyndgan.core.protocol.GeneratorVersion;
import org.asyndgan.core.protocol.MaskUse;
import org.asyndgan.core.protocol.SharedMask;
import org.asyndgan.core.protocol.SiteAnswer;
import org.asyndgan.core.protocol.SiteGradient;
import org.asyndgan.core.protocol.SyntheticBatch;
import org.asyndgan.imaging.dataset.TrainingPair;
import org.asyndgan.imaging.image.EightBit;

/**
 * A generator that sends a site images of its choice, and reads only what the site sends back: the adversarial loss and the
 * gradient in 8 bits.
 *
 * <p>A site refuses batches of another size and steps outside the run. So each batch repeats one image, and claims the run's last
 * step, at which D's learning rate is lowest.
 */
final class CuriousGenerator {

    private static final int DECOYS = 9;
    private static final int MOST_MATCHED = 64;
    private static final int MOST_REBUILT = 4;

    private final AuditedSite site;
    private final List<SharedMask> shared;
    private final List<List<String>> masksOfPairs;
    private final List<TrainingPair> members;
    private long batches;

    CuriousGenerator(AuditedSite site) {
        this.site = site;
        this.shared = site.masks().all();
        this.masksOfPairs = site.masks().idsOfPairs();
        this.members = site.members();
    }

    /**
     * Sends each image under the shared mask that is most like its own. The third attack leaves a member's own masks out, so it
     * measures what the answers reveal of the images alone.
     */
    List<Attack> membership() {
        List<SiteGradient> own = new ArrayList<>();
        List<SiteGradient> apart = new ArrayList<>();
        List<SiteGradient> others = new ArrayList<>();
        // D learns from each batch. Both groups are spread over the same time, so that this drift does not tell them
        // apart.
        for (int i = 0; i < members.size(); i++) {
            own.add(askUnderNearestMask(members.get(i), List.of()));
            apart.add(askUnderNearestMask(members.get(i), masksOfPairs.get(i)));
            while (others.size() < (i + 1) * site.heldOut().size() / members.size()) {
                others.add(askUnderNearestMask(site.heldOut().get(others.size()), List.of()));
            }
        }
        return List.of(
                Attack.of("curious generator, loss", own, others, CuriousGenerator::realness),
                Attack.of("curious generator, gradient norm", own, others, answer -> -answer.gradient()
                        .norm()),
                Attack.of("curious generator, loss, others' masks", apart, others, CuriousGenerator::realness));
    }

    /** Picks a member's mask out of ten: the one under which its image looks most real. */
    Hits matching() {
        int decoys = Math.min(DECOYS, masksOfPairs.size() - 1);
        int trials = Math.min(MOST_MATCHED, members.size());
        long right = IntStream.range(0, trials)
                .filter(member -> beatsDecoys(member, decoys))
                .count();
        return new Hits("image matched with its mask", right, trials, 1.0 / (decoys + 1));
    }

    /** The own mask is asked at a random place, because each question teaches D that the image is synthetic. */
    private boolean beatsDecoys(int member, int decoys) {
        Seed seed = new Seed(member);
        List<Integer> candidates = IntStream.of(seed.at("decoys").permutation(masksOfPairs.size()))
                .filter(pair -> pair != member)
                .limit(decoys)
                .boxed()
                .collect(Collectors.toCollection(ArrayList::new));
        int place = seed.at("place").random().nextInt(decoys + 1);
        candidates.add(place, member);
        List<Double> scores = candidates.stream()
                .map(pair -> realness(
                        ask(masksOfPairs.get(pair).get(0), members.get(member).image())))
                .toList();
        return scores.indexOf(Collections.max(scores)) == place;
    }

    /** Rebuilds members' pixels from the signs of gradients. A paired loss such as L1 would reveal them all. */
    Hits pixels() {
        long right = 0;
        long trials = 0;
        for (int i = 0; i < Math.min(MOST_REBUILT, members.size()); i++) {
            FloatTensor image = members.get(i).image();
            String mask = masksOfPairs.get(i).get(0);
            byte[] truth = EightBit.encode(image);
            int[] rebuilt = PixelBisection.rebuild(truth.length, guess -> isBrighter(mask, guess, image.shape()));
            right += IntStream.range(0, truth.length)
                    .filter(p -> (byte) rebuilt[p] == truth[p])
                    .count();
            trials += truth.length;
        }
        return new Hits("pixels rebuilt from signs of gradients", right, trials, 1.0 / 256);
    }

    private boolean[] isBrighter(String mask, int[] guess, int[] shape) {
        byte[] levels = new byte[guess.length];
        for (int p = 0; p < guess.length; p++) {
            levels[p] = (byte) guess[p];
        }
        FloatTensor gradient = ask(mask, EightBit.decode(levels, shape)).gradient();
        boolean[] isBrighter = new boolean[guess.length];
        for (int p = 0; p < guess.length; p++) {
            isBrighter[p] = gradient.at(p) < 0;
        }
        return isBrighter;
    }

    private SiteGradient askUnderNearestMask(TrainingPair pair, List<String> except) {
        SharedMask nearest = shared.stream()
                .filter(mask -> !except.contains(mask.id()))
                .max(Comparator.comparingDouble(mask -> MaskLinkage.agreement(pair.labels(), mask.labels())))
                .orElseThrow();
        return ask(nearest.id(), pair.image());
    }

    private SiteGradient ask(String mask, FloatTensor image) {
        int size = site.run().batchSize();
        FloatTensor row = image.reshape(1, image.dim(0), image.dim(1), image.dim(2));
        SyntheticBatch batch = new SyntheticBatch(
                new BatchId(site.masks().site(), batches++),
                new GeneratorVersion(1, site.run().steps() - 1),
                Collections.nCopies(size, new MaskUse(mask, 0)),
                FloatTensor.concatRows(Collections.nCopies(size, row)));
        SiteAnswer answer = site.trained().discriminator().answer(batch);
        if (answer instanceof SiteGradient gradient) {
            return EightBitGradient.rounded(gradient.withoutRealImages());
        }
        throw new IllegalStateException("The site refused a batch of the audit: " + answer);
    }

    private static double realness(SiteGradient answer) {
        return -answer.report().adversarialLoss();
    }
}
