package org.asyndgan.imaging.inspect;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.imaging.profile.ClassProfile;
import org.asyndgan.imaging.profile.Measure;

/** Formats the sites' profiles side by side. */
public final class ProfileTable {

    private static final int SITES_PER_BLOCK = 5;

    private final DataProfile data;
    private final List<SiteProfile> sites;
    private final List<List<String>> rows = new ArrayList<>();

    private ProfileTable(DataProfile data, List<String> names) {
        this.data = data;
        this.sites = names.stream().map(data.sites()::get).toList();
        row("Profile", names.stream());
    }

    public static List<String> lines(DataProfile data) {
        List<String> names = List.copyOf(data.sites().keySet());
        List<String> lines = new ArrayList<>();
        for (int first = 0; first < names.size(); first += SITES_PER_BLOCK) {
            var table = new ProfileTable(data, names.subList(first, Math.min(names.size(), first + SITES_PER_BLOCK)));
            table.addSites();
            table.addClasses();
            lines.addAll(table.aligned());
        }
        return lines;
    }

    private void addSites() {
        row("  training cases", sites.stream().map(site -> Integer.toString(site.trainingCases())));
        List<Grid> grids = sites.stream().map(SiteProfile::grid).toList();
        if (data.grid().hasVolumes()) {
            row("  pixel spacing", grids.stream().map(grid -> grid.format(grid.pixelSpacing())));
            row("  slice spacing", grids.stream().map(grid -> grid.format(grid.sliceSpacing())));
        }
        row("  field of view up to", grids.stream().map(grid -> grid.format(grid.fieldOfView())));
        row(
                "  channels",
                sites.stream()
                        .map(site -> site.channels().all().stream()
                                .map(one -> one.name()
                                        + (one.isCt() ? " (HU)" : "")
                                        + (one.isFixed() ? " (" + one.range(" to ") + ")" : ""))
                                .collect(Collectors.joining(" "))));
    }

    private void addClasses() {
        List<Map<Integer, ClassProfile>> classes = sites.stream()
                .map(site -> site.classesIn(site.channels().all()))
                .toList();
        for (int value : data.classes().values().subList(1, data.classes().classes())) {
            List<List<String>> columns = IntStream.range(0, sites.size())
                    .mapToObj(s -> classes.get(s).containsKey(value)
                            ? cells(
                                    classes.get(s).get(value),
                                    sites.get(s).grid(),
                                    sites.get(s).channels().names())
                            : List.of(sites.get(s).labels().contains(value) ? "too few" : "absent", "-", "-", "-"))
                    .toList();
            row(
                    "  " + SiteComparison.className(value, data.classNames()),
                    columns.stream().map(cells -> cells.get(0)));
            row("    size, width", columns.stream().map(cells -> cells.get(1)));
            row("    from left, top", columns.stream().map(cells -> cells.get(2)));
            row("    intensity, -1 to 1", columns.stream().map(cells -> cells.get(3)));
        }
    }

    private static List<String> cells(ClassProfile one, Grid grid, List<String> channels) {
        return List.of(
                one.patients() + (one.patients() == 1 ? " patient" : " patients"),
                Measure.format(one.size().mean()) + ", "
                        + grid.format(one.width().mean()),
                Math.round(100 * one.x().mean()) + ", "
                        + Math.round(100 * one.y().mean()) + " %",
                channels.stream()
                        .map(one.intensities()::get)
                        .map(intensity ->
                                intensity == null ? "-" : String.format(Locale.ROOT, "%.2f", intensity.mean()))
                        .collect(Collectors.joining(" ")));
    }

    private void row(String title, Stream<String> cells) {
        rows.add(Stream.concat(Stream.of(title), cells).toList());
    }

    private List<String> aligned() {
        String format = IntStream.rangeClosed(0, sites.size())
                .map(column -> rows.stream()
                        .mapToInt(row -> row.get(column).length())
                        .max()
                        .orElseThrow())
                .mapToObj(width -> "%-" + width + "s")
                .collect(Collectors.joining("   "));
        return rows.stream()
                .map(row -> String.format(Locale.ROOT, format, row.toArray()).stripTrailing())
                .toList();
    }
}
