package org.asyndgan.lab.experiment;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import org.asyndgan.cli.report.Html;
import org.asyndgan.lab.experiment.LineChart.Curve;
import org.asyndgan.segmentation.evaluation.TextTable;
import org.knowm.xchart.Histogram;

/**
 * The GANs' samples, compared with the true mixture by the Wasserstein-1 distance.
 *
 * @param samples the generated values y of each GAN, one array per seed, in the order of the paper's figure
 */
public record GaussianResults(Map<String, List<double[]>> samples) {

    static final String POOLED = "Syn-All";
    static final String SUBSET = "Syn-Subset-";
    static final String ASYNDGAN = "AsynDGAN";

    /** Each bin holds four of the 256 levels of a sample. */
    private static final int BINS = 64;

    public TextTable table() {
        List<List<String>> rows = new ArrayList<>();
        for (String gan : samples.keySet()) {
            DoubleSummaryStatistics seeds = distances(gan);
            rows.add(List.of(
                    gan,
                    TextTable.decimal(seeds.getAverage(), 3),
                    TextTable.decimal(seeds.getMin(), 3),
                    TextTable.decimal(seeds.getMax(), 3)));
        }
        return new TextTable(List.of("GAN", "Wasserstein-1, mean", "min", "max"), rows);
    }

    /** Renders the paper's figure and the table as one HTML page. */
    public String html() {
        return Html.page(
                "Three Gaussians, three sites, one generator",
                List.of(
                        Html.note("Site 1 holds N(-3, 2), site 2 N(1, 1), site 3 N(3, 0.5): mean and variance."),
                        Html.heading("Densities of the first seed"),
                        Html.grid(samples.keySet().stream().map(this::chart).toList()),
                        Html.heading("Distances to the true mixture"),
                        Html.table(table())));
    }

    private String chart(String gan) {
        List<Double> generated =
                DoubleStream.of(samples.get(gan).get(0)).boxed().toList();
        Histogram histogram = new Histogram(generated, BINS, -Gaussians.SCALE, Gaussians.SCALE);
        double area = generated.size() * 2 * Gaussians.SCALE / BINS;
        List<Double> y = histogram.getxAxisData();
        Curve truth = new Curve(
                "true mixture", y, y.stream().map(Mixture.PAPER::density).toList());
        Curve learned = new Curve(
                gan,
                y,
                histogram.getyAxisData().stream().map(count -> count / area).toList());
        return LineChart.figure(gan, "y", List.of(truth, learned));
    }

    DoubleSummaryStatistics distances(String gan) {
        return samples.get(gan).stream().mapToDouble(Mixture.PAPER::wasserstein).summaryStatistics();
    }
}
