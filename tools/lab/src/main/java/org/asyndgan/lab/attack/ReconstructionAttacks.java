package org.asyndgan.lab.attack;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.discriminator.algorithm.gradient.SiteDiscriminator;
import org.asyndgan.discriminator.attack.Reconstruction;
import org.asyndgan.generator.algorithm.image.CaseRenderer;
import org.asyndgan.generator.algorithm.image.Style;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.lab.attack.AuditedSite.Patch;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.Optimizer;
import org.asyndgan.protocol.RunSettings;

/** Attacks that reconstruct a site's images given their masks. Held-out images provide a null baseline. */
public final class ReconstructionAttacks {

    /** Uses small steps, because larger ones produce adversarial patterns that correlate less with the real image. */
    private static final ImageDescent ASCENT =
            new ImageDescent(200, /* stepSize= */ 0.004, /* smoothing= */ 0.1, /* jitter= */ 0.1);

    private static final int OBSERVED_STEPS = 20;
    private static final int MAX_CONTROLS = 3;

    private final AuditedSite site;
    private final CaseRenderer generator;
    private final Style style;
    private final SplittableRandom noise = new SplittableRandom(1);
    private final Map<Target, Patch> patches = new HashMap<>();
    private final List<Target> members;
    private final List<Target> heldOut;

    /**
     * Chooses the targets, evenly spaced so that they come from different patients.
     *
     * @param generator the run's trained generator
     * @param style the generator's style of this site
     * @param images number of training images to attack; the same number of held-out images is attacked
     */
    public ReconstructionAttacks(AuditedSite site, CaseRenderer generator, Style style, int images) {
        this.site = site;
        this.generator = generator;
        this.style = style;
        this.members = targets(site.memberPatches(), images, true);
        this.heldOut = targets(site.heldOutPatches(), images, false);
    }

    private List<Target> targets(List<Patch> all, int images, boolean areMembers) {
        List<Target> targets = new ArrayList<>();
        for (Patch patch : EvenlySpaced.of(all, images)) {
            var target = new Target(patch.sample(), areMembers, new Seed(targets.size()));
            targets.add(target);
            patches.put(target, patch);
        }
        return targets;
    }

    /**
     * Runs all attacks, and reports the name of each before it starts.
     *
     * @param loader loads the site's images for another run
     */
    public List<Reconstruction> run(Function<RunSettings, SiteDataset> loader, Consumer<String> progress) {
        Map<String, Function<Target, FloatTensor>> attacks = new LinkedHashMap<>();
        attacks.put("generator's image", this::generated);
        attacks.put("consecutive answers", target -> onTrained(target, this::fromConsecutiveAnswers));
        attacks.put("gradient ascent", target -> onTrained(target, this::byAscent));
        RunSettings allowed = GradientMatching.withinPolicy(site.run());
        RunSettings declined = GradientMatching.outsidePolicy(site.run());
        attacks.put(
                "gradient matching", target -> GradientMatching.attack(site, target, allowed, /* isProtected= */ true));
        attacks.put(
                "gradient matching, outside the policy",
                target -> GradientMatching.attack(site, target, declined, /* isProtected= */ true));
        List<Reconstruction> results = new ArrayList<>();
        attacks.forEach((name, attack) -> {
            progress.accept(name);
            results.add(score(name, members, heldOut, attack));
        });
        progress.accept("positive control");
        results.add(score(
                "control: the same without the protections",
                members.stream().limit(MAX_CONTROLS).toList(),
                List.of(),
                target -> GradientMatching.attack(site, target, declined, /* isProtected= */ false)));
        progress.accept("free images");
        results.add(FreeImages.attack(site.run(), loader, /* isProtected= */ true));
        results.add(FreeImages.attack(site.run(), loader, /* isProtected= */ false));
        return results;
    }

    private static Reconstruction score(
            String name, List<Target> members, List<Target> heldOut, Function<Target, FloatTensor> attack) {
        Function<Target, Double> correlation = target -> target.correlation(attack.apply(target));
        return new Reconstruction(
                name,
                members.stream().map(correlation).toList(),
                heldOut.stream().map(correlation).toList());
    }

    /** Returns the baseline: the image that an honest centre generates for the target's mask. */
    private FloatTensor generated(Target target) {
        return generate(patches.get(target));
    }

    /** Generates the whole image of a patch's mask, as for the data set, and returns that patch of it, [C, H, W]. */
    FloatTensor generate(Patch patch) {
        List<TrainingSample> whole =
                generator.render(CaseMask.of(patch.wholeMask()), style, new Seed(noise.nextLong()));
        return patch.crop().of(whole.get(0).image());
    }

    /**
     * Simulates the best case for a passive centre: the site trains on the target between two batches with the same
     * image. The difference between the two answers isolates that step, and is summed over several such steps.
     */
    private FloatTensor fromConsecutiveAnswers(Target target, QueriedSite queried) {
        FloatTensor image = generated(target);
        FloatTensor sum = FloatTensor.zeros(image.shape());
        for (int step = 0; step < OBSERVED_STEPS; step++) {
            queried.ask(image);
            FloatTensor change = queried.ask(image).plus(-1, queried.askWhileTrainingOnTarget(image));
            sum = sum.plus(1 / (change.norm() + Double.MIN_NORMAL), change);
        }
        return target.firstGuess().plus(0.25 * Math.sqrt(sum.size()) / (sum.norm() + 1e-30), sum);
    }

    /** Runs gradient ascent on the discriminator's score, starting from the image generated for the target's mask. */
    private FloatTensor byAscent(Target target, QueriedSite queried) {
        return ASCENT.from(generated(target), queried::ask, target.seed().random());
    }

    /** Attacks a copy of the trained discriminator, which keeps training at its final, minimum learning rate. */
    private FloatTensor onTrained(Target target, BiFunction<Target, QueriedSite, FloatTensor> attack) {
        RunSettings run = site.run().with("discriminator.learningRate", SiteDiscriminator.MIN_LEARNING_RATE);
        try (Network network = new RunNetworks(run).discriminator().open(0)) {
            network.parameters().assign(site.trained().parameters().values());
            Optimizer optimizer = new RunNetworks(run).discriminator().optimizer(network.parameters());
            return attack.apply(target, QueriedSite.of(site, target, run, network, optimizer, 0));
        }
    }
}
