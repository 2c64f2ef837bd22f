package org.asyndgan.lab.attack;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.asyndgan.base.PatientMinimum;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.intensity.ClassChannel;
import org.asyndgan.imaging.intensity.ClassIntensities;
import org.asyndgan.imaging.intensity.ClassIntensities.Summary;
import org.asyndgan.imaging.intensity.IntensityComparison;
import org.asyndgan.imaging.intensity.IntensityVerdict;
import org.asyndgan.imaging.intensity.SyntheticMedians;
import org.asyndgan.imaging.intensity.SyntheticMedians.Median;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.segmentation.evaluation.TextTable;

/**
 * The error rates of the comparison of intensities. A site's patients are split at random, and one part stands in for a
 * perfect generator. Then one class of that part is shifted in one channel, by a multiple of its real spread.
 */
final class IntensityTrial {

    private static final int SPLITS = 400;
    private static final double[] SHIFTS = {0, 0.25, 0.5, 1, 2, 4};
    private static final List<String> HEADER =
            List.of("real patients", "stand-ins", "mismatches: no shift", "0.25 spreads", "0.5", "1", "2", "4");

    private IntensityTrial() {}

    /** Has a row for five real patients, one for half of them, and one for five stand-ins, as far as the site has enough. */
    static TextTable table(RunSettings run, SiteFolder site) {
        ClassIntensities all = ClassIntensities.ofSite(site, run.classTable(), run.dataset());
        int patients = all.cases().size();
        return new TextTable(
                HEADER,
                IntStream.of(PatientMinimum.COUNT, patients / 2, patients - PatientMinimum.COUNT)
                        .filter(real -> PatientMinimum.isMetBy(real)
                                && real < patients
                                && !all.summaries().isEmpty())
                        .distinct()
                        .mapToObj(real -> row(run, all, real))
                        .toList());
    }

    private static List<String> row(RunSettings run, ClassIntensities all, int realPatients) {
        int patients = all.cases().size();
        List<Map.Entry<ClassChannel, Summary>> targets =
                List.copyOf(all.summaries().entrySet());
        int[] mismatches = new int[SHIFTS.length];
        for (int split = 0; split < SPLITS; split++) {
            List<ClassIntensities.Case> order = IntStream.of(
                            new Seed(run.seed()).at(split).permutation(patients))
                    .mapToObj(all.cases()::get)
                    .toList();
            var real = new ClassIntensities(order.subList(0, realPatients));
            var standIn = SyntheticMedians.of(
                    new ClassIntensities(order.subList(realPatients, patients)), /* isOwnStyle= */ true);
            var target = targets.get(split / 2 % targets.size());
            double spread = (split % 2 == 0 ? 1 : -1) * target.getValue().spread();
            for (int i = 0; i < SHIFTS.length; i++) {
                SyntheticMedians shifted = shifted(standIn, target.getKey(), SHIFTS[i] * spread);
                var comparison = IntensityComparison.of(real, shifted, run.classTable(), run.dataset());
                mismatches[i] += comparison.verdict() == IntensityVerdict.MISMATCH ? 1 : 0;
            }
        }

        List<String> row =
                new ArrayList<>(List.of(Integer.toString(realPatients), Integer.toString(patients - realPatients)));
        IntStream.of(mismatches).forEach(count -> row.add(TextTable.percent((double) count / SPLITS)));
        return row;
    }

    private static SyntheticMedians shifted(SyntheticMedians synthetic, ClassChannel target, double shift) {
        Map<ClassChannel, Median> medians = new HashMap<>(synthetic.medians());
        medians.computeIfPresent(target, (_, median) -> new Median(median.value() + shift, median.cases()));
        return new SyntheticMedians(medians, synthetic.isOwnStyle());
    }
}
