package org.asyndgan.cli.report;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.asyndgan.cli.plan.RunForecast;
import org.asyndgan.cli.plan.RunMemory;
import org.asyndgan.cli.report.RunReport.GanSummary;
import org.asyndgan.cli.report.RunReport.SiteTraffic;
import org.asyndgan.segmentation.evaluation.Html;
import org.asyndgan.segmentation.evaluation.LineChart;
import org.asyndgan.segmentation.evaluation.LineChart.Curve;
import org.asyndgan.segmentation.evaluation.ScoreTable;
import org.asyndgan.segmentation.evaluation.TextTable;

/** Renders the report as a self-contained HTML page. */
final class ReportPage {

    private static final List<String> TRAFFIC = List.of(
            "site", "real images, never sent", "batches in", "gradients out", "bytes in", "bytes out", "privacy");

    private ReportPage() {}

    static String html(RunReport report, String pictures, SyntheticFolder synthetic) {
        List<String> page = new ArrayList<>();
        page.add(Html.verdict(report.verdict()));
        page.add(report.utility().html());
        page.add(Html.heading("Segmentation scores on all test patients"));
        page.add(new ScoreTable(report.scores()).html());
        page.add(pictures);
        report.training().ifPresent(gan -> {
            page.add(Html.heading("Losses"));
            page.add(Html.note(gan.method()));
            page.add(charts(gan));
            page.add(Html.heading("Shares of the sites"));
            List<SiteTraffic> known = report.sites().stream()
                    .filter(site -> site.share().isPresent())
                    .toList();
            page.add(DataCard.shares(
                            known.stream().map(SiteTraffic::name).toList(),
                            known.stream()
                                    .map(site -> site.share().orElseThrow())
                                    .toList())
                    .html());
            page.add(Html.note(DataCard.SHARES));
            page.add(Html.heading("Kafka traffic"));
            page.add(new TextTable(
                            TRAFFIC,
                            report.sites().stream().map(ReportPage::row).toList())
                    .html());
        });
        if (synthetic.exists()) {
            page.add(Html.heading("The synthetic data set"));
            page.add(Html.note("Images, masks and a data card are in " + synthetic.path() + ". To train nnU-Net:"));
            page.add("<p><code>" + Html.escaped(synthetic.nnUNet(synthetic.run())) + "</code></p>");
        }
        List<List<String>> settings = new ArrayList<>();
        report.provenance().forEach((name, value) -> settings.add(List.of(name, value.toString())));
        page.add(Html.heading("Reproducibility"));
        page.add("<details><summary>Machine, versions and settings; total time: "
                + RunForecast.time(report.wallSeconds()) + "</summary>"
                + new TextTable(List.of("name", "value"), settings).html() + "</details>");
        return Html.page("AsynDGAN run " + report.run(), page);
    }

    private static String charts(GanSummary gan) {
        List<String> charts = new ArrayList<>();
        if (!gan.draftLoss().isEmpty()) {
            charts.add(chart("draft network’s loss", Map.of("draft", gan.draftLoss())));
        }
        Collections.addAll(
                charts,
                chart("generator’s loss at each site", gan.adversarialLoss()),
                gan.discriminatorLoss().values().stream().allMatch(Map::isEmpty)
                        ? Html.note("The discriminators’ losses depend on real images and stay at the sites, unless"
                                + " asyndgan.site.send-real-scores is true.")
                        : chart("discriminator’s loss at each site", gan.discriminatorLoss()));
        return Html.grid(charts);
    }

    private static String chart(String title, Map<String, Map<Long, Double>> curves) {
        List<Curve> lines = new ArrayList<>();
        curves.forEach((name, curve) -> {
            List<Double> steps = curve.keySet().stream().map(Long::doubleValue).toList();
            lines.add(new Curve(name, steps, List.copyOf(curve.values())).smoothed());
        });
        return LineChart.figure(title, "generator step", lines);
    }

    private static List<String> row(SiteTraffic site) {
        return List.of(
                site.name(),
                Long.toString(site.images()),
                Long.toString(site.batches()),
                Long.toString(site.gradients()),
                RunMemory.size(site.bytesIn()),
                RunMemory.size(site.bytesOut()),
                site.privacy().isEmpty() ? "none" : site.privacy());
    }
}
