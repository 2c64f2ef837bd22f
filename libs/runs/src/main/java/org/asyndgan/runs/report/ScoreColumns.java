package org.asyndgan.runs.report;

import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.asyndgan.imaging.image.VoxelCentres.LengthUnit;
import org.asyndgan.segmentation.evaluation.TextTable;
import org.asyndgan.unet.UNetScore;
import org.asyndgan.unet.dice.SurfaceScore;

/**
 * The columns that follow Dice in every table of scores. A dash stands for no value, so that a column without any can be removed.
 *
 * @param unit that of all scores in the table
 */
public record ScoreColumns(LengthUnit unit) {

    /** Without any distance, the unit does not matter. */
    public static ScoreColumns of(List<UNetScore> scores) {
        return new ScoreColumns(scores.stream()
                .flatMap(uNet -> uNet.score().classes().values().stream())
                .flatMap(target -> target.surface().stream())
                .map(SurfaceScore::unit)
                .findFirst()
                .orElse(LengthUnit.PIXELS));
    }

    public String hd95Header() {
        return "HD95 in " + unit.symbol();
    }

    String tolerance() {
        return SurfaceScore.TOLERANCE + " " + unit.symbol();
    }

    List<String> header() {
        return List.of("surface Dice at " + tolerance(), hd95Header(), "missed", "spurious");
    }

    static List<String> cells(Optional<SurfaceScore> score) {
        return List.of(
                surfaceDice(score),
                hd95(score),
                count(score, SurfaceScore::missed),
                count(score, SurfaceScore::spurious));
    }

    public static String surfaceDice(Optional<SurfaceScore> score) {
        return score.map(one -> TextTable.decimal(one.dice(), 3)).orElse("-");
    }

    public static String hd95(Optional<SurfaceScore> score) {
        return score.map(one -> TextTable.decimal(one.hd95(), 1)).orElse("-");
    }

    private static String count(Optional<SurfaceScore> score, ToIntFunction<SurfaceScore> counter) {
        return score.map(counter::applyAsInt)
                .filter(n -> n > 0)
                .map(String::valueOf)
                .orElse("-");
    }
}
