package org.asyndgan.runs.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.LazyList;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.intensity.ClassIntensities;
import org.asyndgan.imaging.intensity.IntensityComparison;
import org.asyndgan.imaging.intensity.IntensityComparison.Row;
import org.asyndgan.imaging.intensity.IntensityVerdict;
import org.asyndgan.imaging.intensity.SyntheticMedians;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.segmentation.evaluation.TextTable;

/** Shows each site's real intensities beside the synthetic ones. It is patient data, so it must not enter a data card. */
public record IntensityTable(Map<String, IntensityComparison> bySite) {

    private static final int MAX_CONSOLE_ROWS = 24;
    private static final int MAX_SENTENCES = 3;

    private static final List<String> HEADER =
            List.of("site", "class", "channel", "real", "synthetic", "real spread", "allowed", "verdict");
    private static final String NOTE =
            "These are the median intensities within each class. The spread is half the range"
                    + " of the middle 68 % of the real pixels. A difference above the allowed one is a clear mismatch. A class is"
                    + " judged if five patients have it, and a channel without a unit only against cases in the site's own style.";

    /** Reads the files of these sites, and compares each with its synthetic medians. */
    public static IntensityTable of(
            RunSettings run, List<SiteFolder> sites, Function<SiteFolder, SyntheticMedians> synthetic) {
        Map<String, IntensityComparison> bySite = new LinkedHashMap<>();
        for (SiteFolder site : sites) {
            SyntheticMedians medians = synthetic.apply(site);
            var real = ClassIntensities.ofSite(site, run.classTable(), run.dataset());
            bySite.put(site.name(), IntensityComparison.of(real, medians, run.classTable(), run.dataset()));
        }
        return new IntensityTable(bySite);
    }

    /** Compares each site with all samples of a data set, whose files do not state their styles. */
    public static IntensityTable ofWhole(RunSettings run, List<SiteFolder> sites, List<TrainingSample> samples) {
        var all = SyntheticMedians.of(ClassIntensities.ofSamples(samples, run.dataset()), /* isOwnStyle= */ false);
        return of(run, sites, _ -> all);
    }

    public Map<String, IntensityVerdict> verdicts() {
        Map<String, IntensityVerdict> verdicts = new TreeMap<>();
        bySite.forEach((site, comparison) -> verdicts.put(site, comparison.verdict()));
        return verdicts;
    }

    /** One warning for each site with a clear mismatch. */
    public List<String> alarms() {
        List<String> alarms = new ArrayList<>();
        bySite.forEach((site, comparison) -> {
            List<String> all = comparison.mismatches();
            if (!all.isEmpty()) {
                List<String> shown = all.subList(0, Math.min(MAX_SENTENCES, all.size()));
                alarms.add("The data set is POOR for site " + site + ". " + String.join(" ", shown)
                        + (shown.size() < all.size() ? " The report has all " + all.size() + " mismatches." : ""));
            }
        });
        return alarms;
    }

    /** The table for a console. Of a long one, it has the rows that are furthest off. */
    public List<String> lines() {
        List<SiteRow> all = rows();
        if (all.isEmpty()) {
            return List.of();
        }
        List<SiteRow> furthest = all.stream()
                .sorted(Comparator.comparingDouble(one -> -one.row().excess()))
                .limit(MAX_CONSOLE_ROWS)
                .toList();
        String caption = furthest.size() < all.size()
                ? "The " + furthest.size() + " median intensities that are furthest off; the report has all "
                        + all.size() + ":"
                : "Median intensities, and the difference that is allowed:";
        TextTable table = table(all.stream().filter(furthest::contains).toList());
        return LazyList.concat(
                List.of(List.of(caption), aligned(LazyList.concat(List.of(List.of(HEADER), table.rows())))));
    }

    private static List<String> aligned(List<List<String>> lines) {
        String format = IntStream.range(0, HEADER.size())
                .map(column -> lines.stream()
                        .mapToInt(cells -> cells.get(column).length())
                        .max()
                        .orElseThrow())
                .mapToObj(width -> "  %-" + width + "s")
                .collect(Collectors.joining());
        return lines.stream()
                .map(cells -> format.formatted(cells.toArray()).stripTrailing())
                .toList();
    }

    public String html() {
        return rows().isEmpty() ? "" : Html.table(table(rows())) + Html.note(NOTE);
    }

    private List<SiteRow> rows() {
        List<SiteRow> rows = new ArrayList<>();
        bySite.forEach((site, comparison) -> comparison.rows().forEach(row -> rows.add(new SiteRow(site, row))));
        return rows;
    }

    private static TextTable table(List<SiteRow> rows) {
        return new TextTable(HEADER, rows.stream().map(SiteRow::cells).toList());
    }

    private record SiteRow(String site, Row row) {

        List<String> cells() {
            boolean isJudged = row.tolerance().isPresent();
            return List.of(
                    site,
                    row.className(),
                    row.channel().name(),
                    row.text(row.real().median()),
                    row.text(row.synthetic()),
                    row.text(row.real().spread()),
                    isJudged ? row.text(row.tolerance().getAsDouble()) : "-",
                    row.isMismatch() ? "MISMATCH" : isJudged ? "ok" : "not judged");
        }
    }
}
