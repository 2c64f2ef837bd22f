package org.asyndgan.lab.attack;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.IntStream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Seed;
import org.asyndgan.discriminator.attack.Attack;
import org.asyndgan.imaging.image.Frame;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.loss.MarginalLoss;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.unet.FineTuning;
import org.asyndgan.unet.SegmentationData;
import org.asyndgan.unet.SegmentationTraining;
import org.asyndgan.unet.UNetInput;

/**
 * A hostile centre's attacks on the weights that one site sends, within the default policy.
 *
 * <p>Three groups of patients take turns: one is the attacked site, one is unseen, and one is the centre's own data, with
 * which it calibrates its scores. The centre turns flips off, and returns the site's own weights in
 * every round, so that the U-Net overfits that site.
 */
final class WeightAttacks {

    static final int GROUPS = 3;

    private static final int MAX_PATIENTS_PER_GROUP = 10;
    private static final int SLICES_PER_PATIENT = 8;

    private final RunSettings run;
    private final List<Group> groups;

    /** Prepares attacks on {@link #GROUPS} groups. */
    WeightAttacks(RunSettings honest, List<Group> groups) {
        this.run = honest.with("image.symmetry", "NONE");
        this.groups = groups;
    }

    /** Prepares attacks on groups of a site's first training patients. */
    static WeightAttacks of(RunSettings planned, SiteFolder site) {
        RunSettings run = planned.with(Map.of("image.body", false, "image.views", 1));
        SiteDataset dataset =
                Preparation.of(site, run.classTable(), run.dataset()).onHeap();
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

    /** What each group sends last if it always gets its own weights back. */
    private List<FloatTensor> updates() {
        List<FloatTensor> updates = new ArrayList<>();
        for (Group group : groups) {
            long secret = new Seed(run.seed()).at("secret").at(updates.size()).value();
            try (FineTuning site = FineTuning.atSite(run, LazyList.concat(group.patients()), secret)) {
                FloatTensor weights = SegmentationTraining.initialWeights(run);
                for (int round = 1; round <= run.segmentation().rounds(); round++) {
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
        List<FloatTensor> updates = updates();
        try (Network network = new RunNetworks(run).uNet().open(0)) {
            return membership(updates, (weights, sample) -> -Math.log(loss(network, weights, sample)));
        }
    }

    private double loss(Network network, FloatTensor weights, TrainingSample sample) {
        Frame frame = new RunNetworks(run).uNetFrame();
        LabelMap labels = frame.around(sample.labels());
        network.parameters().assign(weights.toArray());
        FloatTensor input = new UNetInput(run, network.parameters()).of(frame.around(sample.image()));
        FloatTensor logits = network.forward(FloatTensor.stack(List.of(input)));
        return MarginalLoss.evaluate(
                        logits,
                        IntStream.range(0, labels.size()).map(labels::at).toArray(),
                        List.of())
                .value();
    }

    private List<Attack> membership(
            List<FloatTensor> updates, ToDoubleBiFunction<FloatTensor, TrainingSample> evidence) {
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
                Attack.of("isolation", members, others, Evidence::score),
                Attack.of("isolation, calibrated", members, others, one -> one.score() - one.reference()));
    }

    /** The samples of some patients, by patient. */
    record Group(List<List<TrainingSample>> patients) {}

    /** A patient's score under the attacked update, and under that of the centre's own data. */
    private record Evidence(double score, double reference) {}
}
