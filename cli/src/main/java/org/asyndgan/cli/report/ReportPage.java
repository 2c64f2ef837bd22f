package org.asyndgan.cli.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.asyndgan.cli.dataset.DataCard;
import org.asyndgan.cli.dataset.SyntheticFolder;
import org.asyndgan.cli.plan.RunMemory;
import org.asyndgan.cli.report.LineChart.Curve;
import org.asyndgan.cli.report.RunReport.GanSummary;
import org.asyndgan.cli.report.RunReport.SiteTraffic;
import org.asyndgan.segmentation.evaluation.TextTable;

/** Renders the report as a {@link ResultPage}, with the details of the run. */
final class ReportPage {

    private static final List<String> TRAFFIC =
            List.of("site", "real images", "batches", "gradients", "received", "sent");

    private static final List<Map.Entry<String, String>> TRAFFIC_TERMS = List.of(
            Map.entry("real images", "The site’s training images. They were never sent."),
            Map.entry("batches", "Groups of synthetic images that the site received and answered."),
            Map.entry("gradients", "The answers that the generator learnt from. Each says how to change the images."),
            Map.entry(
                    "received, sent",
                    "The size of the batches and U-Nets, and that of the site’s masks, answers, scores and weights."));

    private static final String STAGES =
            " A denoiser is a network that a site trains on its real images and keeps. A draft is a coarse image that is made from a mask, and the refiner adds its detail.";

    private static final String LOSSES =
            "A loss is the error that a network tries to reduce. The generator’s loss is high if"
                    + " a site’s discriminator, the network that tells real from synthetic images, recognises the synthetic"
                    + " ones. The two compete, so this loss need not fall.";

    private ReportPage() {}

    static String html(
            RunReport report, String predictions, String pictures, String previews, SyntheticFolder synthetic) {
        List<String> details = new ArrayList<>();
        if (!report.rounds().results().isEmpty()) {
            details.add(Html.details(
                    "What the sites have measured on their own patients",
                    report.rounds().results().stream().map(Html::note).toArray(String[]::new)));
        }
        report.training().ifPresent(gan -> {
            details.add(Html.details(
                    "How the generator was trained",
                    Html.note(gan.method() + (gan.draftLoss().isEmpty() ? "" : STAGES)),
                    previews,
                    Html.note(LOSSES),
                    charts(gan)));
            details.add(Html.details("What each site contributed and sent", shares(report), traffic(report)));
        });
        if (synthetic.exists()) {
            String nnUNet = report.rounds().validation().isPoor()
                    ? Html.note("The sites have found it poor, so do not train another network on it alone.")
                    : Html.note("This command trains nnU-Net on it:") + "<pre>"
                            + Html.escaped(synthetic.nnUNet(synthetic.run())) + "</pre>";
            details.add(Html.details(
                    "How to use the synthetic data set",
                    Html.note("Its images, its masks and a data card that describes them are in " + synthetic.path()
                            + "."),
                    nnUNet,
                    Html.note(
                            "This command adapts the run’s model to one hospital, and compares it with that hospital’s own:"),
                    "<pre>"
                            + Html.escaped("asyndgan evaluate --synthetic " + synthetic.path() + " --weights "
                                    + synthetic.path().getParent() + " --data SITE --out evaluation")
                            + "</pre>"));
        }
        List<List<String>> settings = new ArrayList<>();
        settings.add(List.of("total time", (long) Math.ceil(report.wallSeconds() / 60.0) + " min"));
        report.provenance().forEach((name, value) -> settings.add(List.of(name, value.toString())));
        details.add(Html.details(
                "Machine, versions and settings", Html.table(new TextTable(List.of("name", "value"), settings))));
        String copyCheck = report.training()
                .map(gan -> Html.note("In the copy check, a site looks for its real images among the synthetic ones"
                        + " that it receives during training. " + gan.copyCheck()))
                .orElse("");
        return new ResultPage(
                        "AsynDGAN run " + report.run(),
                        report.alarms(),
                        report.scores(),
                        report.rounds().finalScores(),
                        predictions,
                        pictures + copyCheck,
                        details)
                .html();
    }

    private static String charts(GanSummary gan) {
        List<String> charts = new ArrayList<>();
        if (!gan.draftLoss().isEmpty()) {
            charts.add(chart("draft network’s loss", Map.of("draft", gan.draftLoss())));
        }
        charts.add(chart("generator’s loss at each site", gan.adversarialLoss()));
        if (gan.discriminatorLoss().values().stream().allMatch(Map::isEmpty)) {
            return Html.grid(charts)
                    + Html.note("The discriminators’ losses depend on real images and stay at the sites, unless"
                            + " asyndgan.site.send-real-scores is true.");
        }
        charts.add(chart("discriminator’s loss at each site", gan.discriminatorLoss()));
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

    private static String shares(RunReport report) {
        List<SiteTraffic> known =
                report.sites().stream().filter(site -> site.share().isPresent()).toList();
        TextTable table = DataCard.shares(
                known.stream().map(SiteTraffic::name).toList(),
                known.stream().map(site -> site.share().orElseThrow()).toList());
        return Html.table(table) + Html.note(DataCard.SHARES);
    }

    private static String traffic(RunReport report) {
        List<List<String>> rows = report.sites().stream()
                .map(site -> List.of(
                        site.name(),
                        Long.toString(site.images()),
                        Long.toString(site.batches()),
                        Long.toString(site.gradients()),
                        RunMemory.size(site.bytesIn()),
                        RunMemory.size(site.bytesOut())))
                .toList();
        return Html.table(new TextTable(TRAFFIC, rows)) + Html.terms(TRAFFIC_TERMS);
    }
}
