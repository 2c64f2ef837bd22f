package org.asyndgan.lab.attack;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.Seed;
import org.asyndgan.discriminator.attack.Attack;
import org.asyndgan.generator.algorithm.shape.MaskModel;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.ClassLayout;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.lab.attack.MaskMembership.Candidate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class MaskMembershipTest {

    private static final int SIDE = 48;
    private static final int MEMBERS = 60;

    @Test
    void findsEveryMemberWhoseVolumeIsPublishedInAnyOrientation() {
        List<CaseMask> published = IntStream.range(0, 8)
                .mapToObj(i -> head(i, 3, 0).map(new Dihedral(i % 8)::of))
                .toList();

        Map<String, Double> aucs = attack(published);

        assertThat(aucs).hasSize(17);
        assertThat(aucs.get("labels, in place: best")).isGreaterThan(0.99);
        assertThat(aucs.get("labels, aligned: calibrated")).isGreaterThan(0.99);
        assertThat(aucs.get("body, aligned: best")).isGreaterThan(0.99);
    }

    @Test
    void findsMovedLesionsByAligningThem() {
        Map<String, Double> aucs =
                attack(IntStream.range(0, MEMBERS).mapToObj(i -> head(i, 1, 4)).toList());

        assertThat(aucs.get("labels, in place: best")).isLessThan(0.7);
        assertThat(aucs.get("labels, aligned: best")).isEqualTo(1);
    }

    @Test
    void findsTurnedLesionsBySettingThemUpright() {
        List<CaseMask> published = IntStream.range(0, MEMBERS)
                .mapToObj(i -> head(i, 1, 0)
                        .map(slice -> LabelMap.generate(SIDE, SIDE, 3, p -> {
                            // A turn by 45° around the middle.
                            int down = p / SIDE - SIDE / 2;
                            int right = p % SIDE - SIDE / 2;
                            long y = SIDE / 2 + Math.round((down + right) / Math.sqrt(2));
                            long x = SIDE / 2 + Math.round((right - down) / Math.sqrt(2));
                            return slice.at(Math.floorMod(y * SIDE + x, SIDE * SIDE));
                        })))
                .toList();

        Map<String, Double> aucs = attack(published);

        assertThat(aucs.get("labels, aligned: best")).isLessThan(0.7);
        assertThat(aucs.get("labels, upright: best")).isGreaterThan(0.7);
    }

    @Test
    void findsMembersInTheSpanOfThePublishedMasks() {
        Map<String, Double> aucs =
                attack(IntStream.range(0, 20).mapToObj(i -> head(i, 3, 0)).toList());

        assertThat(aucs.get("body, aligned: span")).isEqualTo(1);
    }

    @Test
    void findsNothingInTheMasksOfOtherPatients() {
        List<CaseMask> others =
                IntStream.range(1000, 1240).mapToObj(i -> head(i, 1, 0)).toList();

        assertThat(attack(others).values()).allMatch(auc -> Math.abs(auc - 0.5) < 0.15);
    }

    @Test
    void findsLittleInNewMasks() {
        var model = new MaskModel(
                IntStream.range(0, MEMBERS).mapToObj(i -> head(i, 1, 0)).toList(), 1, true, Set.of(), new Seed(1));
        List<CaseMask> published = IntStream.range(0, 4 * MEMBERS)
                .mapToObj(i -> model.sample(i % MEMBERS, i))
                .toList();

        assertThat(attack(published).values()).allMatch(auc -> auc < 0.65);
    }

    @Test
    void countsPatientsRatherThanSlicesAndNeedsTwoNonMembers() {
        List<Candidate> slices = IntStream.range(0, 18)
                .mapToObj(i -> new Candidate("p" + i / 3, i < 12, head(i, 1, 0)))
                .toList();
        List<CaseMask> published = List.of(head(0, 1, 0));

        assertThat(new MaskMembership(slices, published, 1).attack(new ClassLayout(3, false)))
                .hasSize(20)
                .allMatch(attack -> attack.members() == 4 && attack.others() == 2);
        assertThat(new MaskMembership(slices.subList(0, 15), published, 1).attack(new ClassLayout(3, false)))
                .isEmpty();
    }

    private static Map<String, Double> attack(List<CaseMask> published) {
        int members = Math.min(MEMBERS, published.size());
        List<Candidate> candidates = IntStream.range(0, 2 * members)
                .mapToObj(i -> new Candidate(
                        "p" + i, i < members, head(i, published.get(0).depth(), 0)))
                .toList();
        return new MaskMembership(candidates, published, 1)
                .attack(new ClassLayout(2, true)).stream()
                        .collect(Collectors.toMap(
                                Attack::name, attack -> attack.auc().value()));
    }

    /** A body and a lesion with the patient's own wavy outlines. The lesion is moved down by {@code shift}. */
    private static CaseMask head(int patient, int depth, int shift) {
        double[] own = new Seed(7).at(patient).random().doubles(8).toArray();
        return CaseMask.generate(
                depth,
                z -> LabelMap.generate(SIDE, SIDE, 3, p -> {
                    int y = p / SIDE - SIDE / 2;
                    int x = p % SIDE - SIDE / 2;
                    if (radius(y - shift + 8 * own[0] - 4, x + 8 * own[1] - 4, 0.12, own) < 5 + z + 2 * own[2]) {
                        return 2;
                    }
                    return radius(y, x, 0.02, own) < 18 + 3 * own[3] ? 1 : 0;
                }));
    }

    private static double radius(double y, double x, double waviness, double[] phases) {
        double angle = Math.atan2(y, x);
        double waves = 0;
        for (int n = 2; n < 6; n++) {
            waves += Math.sin(n * angle + 2 * Math.PI * phases[n + 2]);
        }
        return Math.hypot(y, x) * (1 + waviness * waves);
    }
}
