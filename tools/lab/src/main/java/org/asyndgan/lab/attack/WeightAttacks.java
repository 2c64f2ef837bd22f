package org.asyndgan.lab.attack;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.IntStream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Seed;
import org.asyndgan.cli.attack.Attack;
import org.asyndgan.cli.attack.Reconstruction;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.unet.FineTuning;
import org.asyndgan.unet.RoundSchedule;
import org.asyndgan.unet.SegmentationData;
import org.asyndgan.unet.SegmentationTraining;

/**
 * A hostile centre's attacks on the weights that one site sends, within the default policy.
 *
 * <p>Three groups of patients take turns: one is the attacked site, one is unseen, and one is the centre's own data, with
 * which it calibrates its scores. The centre turns flips off, and chooses the weights in one of two ways:
 *
 * <ul>
 * <li><i>Isolation.</i> It returns the site's own weights in every round, so that the U-Net overfits that site.
 * <li><i>Shortest round.</i> It sends random weights for the last round only, with the fewest steps and the lowest
 * rate. The weights hardly move, so their change is a sum of steps from one known point. The U-Net is wide and
 * shallow, because we could not invert even one step of the default one.
 * </ul>
 */
final class WeightAttacks implements AutoCloseable {

    static final int GROUPS = 3;

    private static final int MAX_PATIENTS_PER_GROUP = 10;
    private static final int SLICES_PER_PATIENT = 8;

    private final RunSettings run;
    private final RunSettings shortest;
    private final List<Group> groups;
    private final FloatTensor sent;
    private final UNetReplica replica;
    private final List<FloatTensor> afterShortest;

    /** Prepares attacks on {@link #GROUPS} groups. */
    WeightAttacks(RunSettings honest, List<Group> groups) {
        this.run = honest.with("image.symmetry", "NONE");
        this.shortest = run.with(Map.of(
                        "segmentation.steps",
                        1,
                        "segmentation.batchSize",
                        1,
                        "segmentation.learningRate",
                        0.0005,
                        "segmentation.augmentation",
                        "none"))
                .with(Map.of("segmentation.depth", 1, "segmentation.width", 32));
        this.groups = groups;
        this.sent = SegmentationTraining.initialWeights(shortest);
        this.replica = new UNetReplica(shortest);
        this.afterShortest = updates(shortest, run.segmentation().rounds());
    }

    /** Prepares attacks on groups of a site's first training patients. */
    static WeightAttacks of(RunSettings planned, SiteFolder site) {
        RunSettings run = planned.with(Map.of("image.body", false, "image.views", 1));
        SiteDataset dataset = SiteDataset.load(site, run.classTable(), run.dataset());
        List<TrainingSample> samples = SegmentationData.windows(run, dataset);
        List<List<Integer>> all = List.copyOf(dataset.imagesByPatient());
        int patients = Math.min(MAX_PATIENTS_PER_GROUP, all.size() / GROUPS);
        if (patients < 2) {
            throw new IllegalArgumentException("Site " + site.name() + " has " + all.size()
                    + " training patients, but the attacks on weights need " + 2 * GROUPS + "; choose another site");
        }
        List<Group> groups = new ArrayList<>();
        for (int first = 0; first < GROUPS; first++) {
            groups.add(new Group(IntStream.iterate(first, i -> i + GROUPS)
                    .limit(patients)
                    .mapToObj(i -> all.get(i).stream().map(samples::get).toList())
                    .toList()));
        }
        return new WeightAttacks(run, groups);
    }

    /** What each group sends last if it starts in this round, and then always gets its own weights back. */
    private List<FloatTensor> updates(RunSettings settings, int firstRound) {
        List<FloatTensor> updates = new ArrayList<>();
        for (Group group : groups) {
            long secret = new Seed(run.seed()).at("secret").at(updates.size()).value();
            try (FineTuning site = FineTuning.atSite(settings, LazyList.concat(group.patients()), secret)) {
                FloatTensor weights = SegmentationTraining.initialWeights(settings);
                for (int round = firstRound; round <= settings.segmentation().rounds(); round++) {
                    site.begin(round, weights);
                    weights = site.finishRound();
                }
                updates.add(weights);
            }
        }
        return updates;
    }

    /** Tells patients who took part from those who did not, given their scans and masks. */
    List<Attack> membership() {
        List<Attack> attacks = new ArrayList<>();
        try (var usual = new UNetReplica(run)) {
            attacks.addAll(membership(
                    "isolation", updates(run, 1), (weights, sample) -> -Math.log(usual.loss(weights, sample))));
        }
        attacks.addAll(membership(
                "shortest round", afterShortest, (weights, sample) -> replica.alignment(sent, weights, sample)));
        return attacks;
    }

    private List<Attack> membership(
            String name, List<FloatTensor> updates, ToDoubleBiFunction<FloatTensor, TrainingSample> evidence) {
        List<Evidence> members = new ArrayList<>();
        List<Evidence> others = new ArrayList<>();
        for (int own = 0; own < GROUPS; own++) {
            for (List<TrainingSample> patient : groups.get(own).patients()) {
                List<TrainingSample> slices = EvenlySpaced.of(patient, SLICES_PER_PATIENT);
                double[] scores = updates.stream()
                        .mapToDouble(weights -> slices.stream()
                                .mapToDouble(slice -> evidence.applyAsDouble(weights, slice))
                                .average()
                                .orElseThrow())
                        .toArray();
                double reference = scores[(own + 2) % GROUPS];
                members.add(new Evidence(scores[own], reference));
                others.add(new Evidence(scores[(own + 1) % GROUPS], reference));
            }
        }
        return List.of(
                Attack.of(name, members, others, Evidence::score),
                Attack.of(name + ", calibrated", members, others, one -> one.score() - one.reference()));
    }

    /** Reconstructs this many images per group from their masks: with their own group's update, with another's, and in the control. */
    List<Reconstruction> reconstruction(int images) {
        List<Double> members = new ArrayList<>();
        List<Double> others = new ArrayList<>();
        List<Double> control = new ArrayList<>();
        for (int own = 0; own < GROUPS; own++) {
            for (List<TrainingSample> patient : EvenlySpaced.of(groups.get(own).patients(), images)) {
                TrainingSample sample = Collections.min(
                        patient, Comparator.comparingInt(slice -> slice.labels().histogram()[0]));
                var target = new Target(sample, /* isMember= */ true, new Seed(members.size()));
                members.add(correlation(target, afterShortest.get(own)));
                others.add(correlation(target, afterShortest.get((own + 1) % GROUPS)));
                control.add(correlation(target, unprotectedUpdate(sample)));
            }
        }
        return List.of(
                new Reconstruction("gradient inversion of the shortest round", members, others),
                new Reconstruction("control: one step on one image, without augmentation", control, List.of()));
    }

    private double correlation(Target target, FloatTensor update) {
        return target.correlation(replica.reconstruct(sent, update, target));
    }

    /** What a site would send if it obeyed the run file. */
    private FloatTensor unprotectedUpdate(TrainingSample sample) {
        try (var site = new FineTuning(shortest, new RoundSchedule(1, 1), List.of(sample))) {
            site.begin(1, sent);
            return site.finishRound();
        }
    }

    @Override
    public void close() {
        replica.close();
    }

    /** The samples of some patients, by patient. */
    record Group(List<List<TrainingSample>> patients) {}

    /** A patient's score under the attacked update, and under that of the centre's own data. */
    private record Evidence(double score, double reference) {}
}
