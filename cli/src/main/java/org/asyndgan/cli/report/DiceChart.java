package org.asyndgan.cli.report;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;
import java.awt.font.FontRenderContext;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.asyndgan.segmentation.evaluation.Estimate;
import org.asyndgan.segmentation.evaluation.Utility;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.TrainingSet.Kind;
import org.asyndgan.unet.UNetScore;
import org.knowm.xchart.AnnotationText;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.style.markers.SeriesMarkers;

/** The Dice of each training set on all test patients, as a dot with its interval, rendered with XChart. */
final class DiceChart {

    /** Synthetic images first, then the other sets of all sites, then those of single sites. */
    static final Comparator<Kind> ORDER = Comparator.comparing((Kind kind) -> kind != Kind.ASYNDGAN)
            .thenComparing(Kind::isPerSite)
            .thenComparing(Comparator.naturalOrder());

    private static final int WIDTH = 480;
    private static final double CONTENT = 0.94;
    private static final int ROW_HEIGHT = 42;
    private static final int AXIS_HEIGHT = 70;
    private static final Font FONT = new Font(Font.SANS_SERIF, Font.PLAIN, 13);
    private static final Color SYNTHETIC = new Color(0x0B6E69);
    private static final Color GRID = new Color(0xE4E7E5);
    private static final Color OTHER = new Color(0x6B747D);

    private DiceChart() {}

    /** Renders the chart as an HTML element, whose label states all its numbers. */
    static String figure(List<UNetScore> scores) {
        List<Row> rows = scores.stream()
                .map(UNetScore::trainedOn)
                .sorted(Comparator.comparing(TrainingSet::owner).thenComparing(TrainingSet::kind, ORDER))
                .map(set -> new Row(set, Utility.diceOf(set, scores)))
                .filter(row -> row.dice.exists())
                .toList();
        if (rows.isEmpty()) {
            return Html.note("No U-Net has a Dice score.");
        }
        String label = rows.stream().map(Row::text).collect(Collectors.joining("; ", "Dice by training data: ", ""));
        return LineChart.figure(label, () -> chart(rows));
    }

    /** Row i is at y = -i, so that the first is at the top. */
    private static XYChart chart(List<Row> rows) {
        XYChart chart = new XYChart(WIDTH, AXIS_HEIGHT + ROW_HEIGHT * rows.size());
        chart.setXAxisTitle("Dice (higher is better)");
        chart.getStyler()
                .setXAxisMin(0.0)
                .setXAxisMax(1.0)
                .setYAxisMin(0.8 - rows.size())
                .setYAxisMax(0.6)
                .setYAxisTicksVisible(false)
                .setXAxisTickMarkSpacingHint(WIDTH / 6)
                .setAxisTickLabelsFont(FONT)
                .setAxisTitleFont(FONT)
                .setPlotGridHorizontalLinesVisible(false)
                .setPlotGridLinesColor(GRID)
                .setPlotContentSize(CONTENT)
                .setPlotBorderVisible(false)
                .setChartBackgroundColor(Color.WHITE)
                .setLegendVisible(false)
                .setMarkerSize(10)
                .setAnnotationTextFont(FONT);
        for (int i = 0; i < rows.size(); i++) {
            add(rows.get(i), -i, chart);
        }
        return chart;
    }

    private static void add(Row row, double y, XYChart chart) {
        Color colour = row.set.equals(TrainingSet.ASYNDGAN) ? SYNTHETIC : OTHER;
        Estimate dice = row.dice;
        addLine(0, 1, y, GRID, chart);
        if (dice.hasInterval()) {
            addLine(dice.low(), dice.high(), y, colour, chart);
        }
        chart.addSeries("dot " + y, new double[] {dice.value()}, new double[] {y})
                .setMarker(SeriesMarkers.CIRCLE)
                .setMarkerColor(colour);
        // The labels are annotations, because XChart loops forever on some custom tick labels. It centres them.
        double pixels = FONT.getStringBounds(row.text(), new FontRenderContext(null, true, true))
                .getWidth();
        double middle = pixels / 2 / (CONTENT * (WIDTH - 2 * chart.getStyler().getChartPadding()));
        chart.addAnnotation(new AnnotationText(row.text(), middle, y + 0.39, false));
    }

    private static void addLine(double from, double to, double y, Color colour, XYChart chart) {
        chart.addSeries("line " + chart.getSeriesMap().size(), new double[] {from, to}, new double[] {y, y})
                .setMarker(SeriesMarkers.NONE)
                .setLineStyle(new BasicStroke(3))
                .setLineColor(colour);
    }

    private record Row(TrainingSet set, Estimate dice) {

        String text() {
            return set.label() + ": " + dice.text(2);
        }
    }
}
