package org.asyndgan.lab.attack;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.asyndgan.base.Seed;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.discriminator.attack.Attack;
import org.asyndgan.generator.algorithm.shape.FramedMaskModel;
import org.asyndgan.generator.algorithm.shape.OrganChoice;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.lab.attack.MaskMembership.Candidate;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.segmentation.evaluation.TextTable;

/**
 * Measures how well new masks reveal which patients they were built from. It divides the patients into five parts, builds
 * new masks from each four, and runs {@link MaskMembership} with the fifth as non-members.
 */
final class LinkageTrial {

    private static final int SPLITS = 5;

    /** The most that a data set has by default. */
    private static final int MASKS_PER_CASE = 4;

    /** Each split needs two non-members. */
    private static final int MIN_PATIENTS = 2 * SPLITS;

    private LinkageTrial() {}

    static TextTable table(RunSettings run, List<SiteDataset> sites, Screen screen) {
        List<Candidate> cases = sites.stream()
                .flatMap(site -> Candidate.allOf(site, run.image().sliceSpacing()).stream())
                .toList();
        List<String> patients =
                cases.stream().map(Candidate::patient).distinct().toList();
        if (patients.size() < MIN_PATIENTS) {
            throw new IllegalArgumentException("There are " + patients.size() + " patients, but five splits need "
                    + MIN_PATIENTS + "; pass more sites");
        }
        List<CaseMask> masks = cases.stream().map(Candidate::mask).toList();
        OrganChoice choice =
                OrganChoice.of(masks, masks.stream().map(CaseMask::fieldOfView).toList(), run, new Seed(run.seed()));
        screen.note(patients.size() + " patients. New masks: " + choice.describe() + ".");
        int[] order = new Seed(run.seed()).permutation(patients.size());
        Map<String, DoubleSummaryStatistics> aucs = new LinkedHashMap<>();
        for (int split = 0; split < SPLITS; split++) {
            int heldOut = split;
            List<Candidate> candidates = cases.stream()
                    .map(one -> new Candidate(
                            one.patient(), order[patients.indexOf(one.patient())] % SPLITS != heldOut, one.mask()))
                    .toList();
            for (Attack attack : attack(run, choice.organs(), candidates)) {
                aucs.computeIfAbsent(attack.name(), _ -> new DoubleSummaryStatistics())
                        .accept(attack.auc().value());
            }
        }
        List<List<String>> rows = new ArrayList<>();
        aucs.forEach((name, auc) -> rows.add(List.of(
                name,
                TextTable.decimal(auc.getAverage(), 2),
                TextTable.decimal(auc.getMin(), 2) + " to " + TextTable.decimal(auc.getMax(), 2),
                Long.toString(auc.getCount()))));
        return new TextTable(List.of("attack", "mean AUC", "range", "splits"), rows);
    }

    private static List<Attack> attack(RunSettings run, Set<Integer> organs, List<Candidate> candidates) {
        List<CaseMask> members = candidates.stream()
                .filter(Candidate::isMember)
                .map(Candidate::mask)
                .toList();
        var model = new FramedMaskModel(members, run, organs, new Seed(run.seed()));
        List<CaseMask> published = IntStream.range(0, MASKS_PER_CASE * members.size())
                .mapToObj(number -> model.sample(number % members.size(), number))
                .toList();
        return new MaskMembership(candidates, published, run.geometry().sliceDistance()).attack(run.classLayout());
    }
}
