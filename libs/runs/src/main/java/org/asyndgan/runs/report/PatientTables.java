package org.asyndgan.runs.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.asyndgan.base.LazyList;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.runtime.page.ClassColours;
import org.asyndgan.segmentation.evaluation.TextTable;
import org.asyndgan.unet.UNetScore;
import org.asyndgan.unet.dice.PatientScore;
import org.asyndgan.unet.dice.SurfaceScore;

/**
 * The scores of each test patient. The tables name the patients, so they belong only in files that stay with the images.
 *
 * @param sites those on whose test cases the U-Nets were scored
 */
public record PatientTables(List<SiteFolder> sites) {

    /** The name of the file for {@link #csv}. */
    public static final String FILE = "patients.csv";

    private static final List<String> CSV_HEADER = List.of(
            "site",
            "patient",
            "U-Net",
            "class",
            "Dice",
            "surface Dice",
            "HD95",
            "unit",
            "tolerance",
            "missed",
            "spurious");

    /**
     * Returns one line per U-Net, patient and class or region.
     *
     * @param nameOf what the file calls a U-Net
     */
    public String csv(List<UNetScore> scores, Function<UNetScore, String> nameOf) {
        List<List<String>> rows = new ArrayList<>();
        for (UNetScore uNet : scores) {
            for (ScoredPatient patient : ScoredPatient.allOf(uNet, sites)) {
                patient.score()
                        .targets()
                        .forEach((target, result) -> rows.add(LazyList.concat(List.of(
                                List.of(patient.site().name(), patient.name(), nameOf.apply(uNet), target),
                                csvCells(result)))));
            }
        }
        return new TextTable(CSV_HEADER, rows).csv();
    }

    private static List<String> csvCells(PatientScore.Result result) {
        String dice = TextTable.decimal(result.dice(), 4);
        return result.surface()
                .map(surface -> List.of(
                        dice,
                        TextTable.decimal(surface.dice(), 4),
                        TextTable.decimal(surface.hd95(), 3),
                        surface.unit().symbol(),
                        Integer.toString(SurfaceScore.TOLERANCE),
                        Integer.toString(surface.missed()),
                        Integer.toString(surface.spurious())))
                .orElse(List.of(dice, "-", "-", "-", "-", "-", "-"));
    }

    /** Renders a folded table of each patient's means over the classes, with the largest HD95 first. */
    String html(UNetScore uNet) {
        List<String> header = LazyList.concat(List.of(
                List.of("patient", "site", "Dice"),
                ScoreColumns.of(List.of(uNet)).header(),
                List.of("class with the largest HD95")));
        List<List<String>> rows = ScoredPatient.allOf(uNet, sites).stream()
                .sorted(Comparator.comparingDouble(
                        patient -> -hd95(patient.score().surface())))
                .map(PatientTables::row)
                .toList();
        return Html.details(
                "The scores of each test patient",
                Html.note("These are the scores of " + HospitalAnswer.nameOf(uNet.trainedOn())
                        + ", as means over the patient's classes. The file " + FILE + " has every class and U-Net."),
                Html.table(new TextTable(header, rows).withoutEmptyColumns()));
    }

    private static List<String> row(ScoredPatient patient) {
        PatientScore score = patient.score();
        return LazyList.concat(List.of(
                List.of(patient.name(), patient.site().name(), TextTable.decimal(score.dice(), 3)),
                ScoreColumns.cells(score.surface()),
                List.of(score.classes() > 1 ? worstClass(score) : "-")));
    }

    private static String worstClass(PatientScore score) {
        return score.targets().entrySet().stream()
                .limit(score.classes())
                .filter(target -> target.getValue().surface().isPresent())
                .max(Map.Entry.comparingByValue(Comparator.comparingDouble(result -> hd95(result.surface()))))
                .map(target -> ClassColours.displayName(target.getKey()) + ": "
                        + ScoreColumns.hd95(target.getValue().surface()))
                .orElse("-");
    }

    private static double hd95(Optional<SurfaceScore> score) {
        return score.map(SurfaceScore::hd95).orElse(-1.0);
    }
}
