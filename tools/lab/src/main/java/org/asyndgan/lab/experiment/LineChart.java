package org.asyndgan.lab.experiment;

import java.awt.Color;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.asyndgan.cli.report.Html;
import org.knowm.xchart.VectorGraphicsEncoder;
import org.knowm.xchart.VectorGraphicsEncoder.VectorGraphicsFormat;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYSeries;
import org.knowm.xchart.style.Styler.LegendLayout;
import org.knowm.xchart.style.Styler.LegendPosition;
import org.knowm.xchart.style.markers.SeriesMarkers;

/** Renders curves as SVG with XChart. */
final class LineChart {

    private static final int WIDTH = 560;
    private static final int HEIGHT = 300;
    private static final int LEGEND_LINE_HEIGHT = 22;
    private static final int SHORT_LEGEND_LETTERS = 50;
    private static final int MAX_MARKED_POINTS = 8;

    private LineChart() {}

    /**
     * Renders the chart as an HTML element. Returns a note instead if no line has a point, or if Java has no fonts.
     *
     * @param lines curves with distinct names
     */
    static String figure(String title, String xTitle, List<Curve> lines) {
        List<Curve> shown = lines.stream().filter(line -> !line.x().isEmpty()).toList();
        if (shown.isEmpty()) {
            return Html.note(title + ": no data.");
        }

        try {
            // The SVG contains text as outlines, which a screen reader cannot read.
            return "<div class=\"card\" role=\"img\" aria-label=\"" + Html.escaped(title) + "\">"
                    + svg(chart(title, xTitle, shown)) + "</div>";
        } catch (LinkageError | InternalError | NullPointerException e) {
            return Html.note(
                    title + ". The chart is not rendered, because Java has no fonts. Install fontconfig and any font.");
        }
    }

    private static XYChart chart(String title, String xTitle, List<Curve> lines) {
        boolean isLong = lines.stream().mapToInt(line -> line.name().length()).sum() > SHORT_LEGEND_LETTERS;
        XYChart chart = new XYChart(WIDTH, HEIGHT + (isLong ? LEGEND_LINE_HEIGHT * lines.size() : 0));
        chart.setTitle(title);
        chart.setXAxisTitle(xTitle);
        chart.getStyler()
                .setPlotGridVerticalLinesVisible(false)
                .setXAxisDecimalPattern("#,##0.##")
                .setPlotBorderVisible(false)
                .setChartBackgroundColor(Color.WHITE)
                .setLegendBorderColor(Color.WHITE)
                .setLegendPosition(LegendPosition.OutsideS)
                .setLegendLayout(isLong ? LegendLayout.Vertical : LegendLayout.Horizontal);
        for (Curve line : lines) {
            XYSeries series = chart.addSeries(line.name(), line.x(), line.y());
            series.setMarker(line.x().size() <= MAX_MARKED_POINTS ? SeriesMarkers.CIRCLE : SeriesMarkers.NONE);
        }
        return chart;
    }

    private static String svg(XYChart chart) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            VectorGraphicsEncoder.saveVectorGraphic(chart, out, VectorGraphicsFormat.SVG);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String file = out.toString(StandardCharsets.UTF_8);
        return file.substring(file.indexOf("<svg"));
    }

    /**
     * One curve.
     *
     * @param x one value per element of {@code y}
     */
    record Curve(String name, List<Double> x, List<Double> y) {}
}
