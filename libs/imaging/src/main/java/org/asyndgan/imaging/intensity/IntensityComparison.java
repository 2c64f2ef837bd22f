package org.asyndgan.imaging.intensity;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import org.asyndgan.base.PatientMinimum;
import org.asyndgan.imaging.intensity.ClassIntensities.Summary;
import org.asyndgan.imaging.intensity.SyntheticMedians.Median;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.scan.DatasetSettings;
import org.asyndgan.imaging.scan.Modality;

/**
 * Compares the median of each class in a site's real images with that in synthetic ones. The rows are patient data.
 *
 * <p>Two medians differ clearly if their distance exceeds all of these:
 *
 * <ul>
 *   <li>half the real spread. Without a unit it is the whole spread, because networks standardise such a channel per case,
 *       and are trained with varied brightness and contrast;
 *   <li>a twentieth of the channel's window or range, such as 20 HU, by which scanners differ too;
 *   <li>t · s · √(1/n + 1/m), which chance explains with n real patients and m synthetic cases. Here s is the standard
 *       deviation of the patients' medians, and t = 3.3 + 20 / (n − 1) is at least Student's quantile for a two-sided
 *       probability of about 0.001.
 * </ul>
 *
 * <p>A class needs five real patients. A channel without a unit, such as MR or a colour, is judged only in the site's own
 * style, because another site's may rightly differ.
 *
 * @param rows one for each class and channel that both sides have
 */
public record IntensityComparison(List<Row> rows) {

    private static final double SPREADS_WITH_UNIT = 0.5;
    private static final double SPREADS_WITHOUT_UNIT = 1;
    private static final double MIN_SHARE_OF_RANGE = 0.05;

    public IntensityComparison {
        rows = List.copyOf(rows);
    }

    public static IntensityComparison of(
            ClassIntensities real, SyntheticMedians synthetic, ClassTable classes, DatasetSettings settings) {
        List<Row> rows = new ArrayList<>();
        real.summaries().forEach((key, own) -> {
            Median other = synthetic.medians().get(key);
            if (other != null) {
                Modality channel = settings.channels().get(key.channel());
                boolean isJudged = PatientMinimum.isMetBy(own.cases()) && (channel.hasUnit() || synthetic.isOwnStyle());
                rows.add(new Row(
                        classes.name(key.classIndex()),
                        channel,
                        own,
                        other.value(),
                        isJudged
                                ? OptionalDouble.of(tolerance(own, other.cases(), channel, settings))
                                : OptionalDouble.empty()));
            }
        });
        return new IntensityComparison(rows);
    }

    private static double tolerance(Summary real, int syntheticCases, Modality channel, DatasetSettings settings) {
        double spreads = channel.hasUnit() ? SPREADS_WITH_UNIT : SPREADS_WITHOUT_UNIT;
        double range = channel.hasUnit() ? channel.high() - channel.low() : settings.hasVolumes() ? 1000 : 255;
        double t = 3.3 + 20.0 / (real.cases() - 1);
        double chance = t * real.betweenCases() * Math.sqrt(1.0 / real.cases() + 1.0 / syntheticCases);
        return Math.max(Math.max(spreads * real.spread(), MIN_SHARE_OF_RANGE * range), chance);
    }

    public IntensityVerdict verdict() {
        if (rows.stream().anyMatch(Row::isMismatch)) {
            return IntensityVerdict.MISMATCH;
        }
        return rows.stream().anyMatch(row -> row.tolerance().isPresent())
                ? IntensityVerdict.MATCH
                : IntensityVerdict.UNCHECKED;
    }

    /** One sentence for each clear mismatch, with its class, its channel and both values. */
    public List<String> mismatches() {
        return rows.stream()
                .filter(Row::isMismatch)
                .map(row -> "In channel " + row.channel().name() + ", class " + row.className() + " has a median of "
                        + row.text(row.synthetic()) + " in the synthetic images, but "
                        + row.text(row.real().median()) + " in the real ones.")
                .toList();
    }

    /**
     * One class in one channel.
     *
     * @param synthetic the synthetic median
     * @param tolerance the largest distance of the medians that is no clear mismatch; empty if they are not judged
     */
    public record Row(String className, Modality channel, Summary real, double synthetic, OptionalDouble tolerance) {

        public boolean isMismatch() {
            return excess() > 1;
        }

        /** The distance of the medians as a multiple of the tolerance; 0 if they are not judged. */
        public double excess() {
            return Math.abs(synthetic - real.median()) / tolerance.orElse(Double.POSITIVE_INFINITY);
        }

        /** Formats a value of this row's channel, such as {@code 600 HU}. */
        public String text(double value) {
            if (!channel.isFixed()) {
                return Math.round(value) + (channel.isCt() ? " HU" : "");
            }
            return BigDecimal.valueOf(value)
                    .round(new MathContext(3))
                    .stripTrailingZeros()
                    .toPlainString();
        }
    }
}
