package org.asyndgan.runtime.page;

import java.awt.Color;
import java.awt.Font;
import java.awt.FontMetrics;
import java.awt.Graphics2D;
import java.awt.Point;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.asyndgan.imaging.image.ClassLayout;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.protocol.RunSettings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The colours of a run's classes in all pages, reports and contact sheets.
 *
 * <p>A colour belongs to a label, so it is the same in masks with the body and in those without. The background is
 * black and the body dark grey.
 *
 * @param hasBody whether the masks number the body as a class; see {@link ClassLayout}
 */
public record ClassColours(ClassTable table, boolean hasBody) {

    /** The body's colour, as 24-bit RGB. */
    public static final int BODY = 0x4A4A4A;

    /** The colour-blind-safe palette of Okabe and Ito, brightest colours first. */
    private static final int[] FIRST = {0xE69F00, 0x56B4E9, 0x009E73, 0xF0E442, 0xCC79A7, 0xD55E00, 0x0072B2};

    /** The golden angle as a part of the circle, which keeps the hues of neighbouring labels apart. */
    private static final float HUE_STEP = 0.381966f;

    private static final int FONT_SIZE = 12;
    private static final int LINE_HEIGHT = 20;
    private static final int GAP = 6;
    private static final Logger LOG = LoggerFactory.getLogger(ClassColours.class);

    /** Returns the colours of the masks that condition the generator, which have the body if the run has one. */
    public static ClassColours of(RunSettings run) {
        return new ClassColours(run.classTable(), run.image().body());
    }

    /** Returns the colours of one of the run's masks, with or without the body. */
    public static ClassColours of(RunSettings run, LabelMap mask) {
        return new ClassColours(
                run.classTable(), mask.classes() > run.image().labels().size());
    }

    /** Returns the 24-bit RGB colour of a label index. No two labels have the same colour. */
    public static int ofLabel(int index) {
        if (index <= FIRST.length) {
            return index == 0 ? 0 : FIRST[index - 1];
        }
        return Color.HSBtoRGB(0.7f + HUE_STEP * index, index % 2 == 0 ? 0.85f : 0.4f, 1) & 0xFF_FFFF;
    }

    /** Returns a class name for display, in which a bare label value such as 1 reads "label 1". */
    public static String displayName(String className) {
        return className.matches("\\d+") ? "label " + className : className;
    }

    /** Returns the 24-bit RGB colour of each class. */
    public int[] rgb() {
        ClassLayout layout = layout();
        return IntStream.range(0, layout.classes())
                .map(k -> layout.isBody(k) ? BODY : ofLabel(layout.labelIndexOf(k)))
                .toArray();
    }

    /** Returns one entry per class, without the background. */
    public List<Entry> legend() {
        ClassLayout layout = layout();
        int[] rgb = rgb();
        return IntStream.range(1, rgb.length)
                .mapToObj(k -> new Entry(
                        layout.isBody(k) ? "body" : displayName(table.name(layout.labelIndexOf(k))),
                        String.format(Locale.ROOT, "#%06x", rgb[k])))
                .toList();
    }

    private ClassLayout layout() {
        return new ClassLayout(table.classes(), hasBody);
    }

    /** Returns a sheet with the legend below it, or the sheet itself if Java has no fonts. */
    public BufferedImage withLegend(BufferedImage sheet) {
        try {
            return renderBelow(sheet, new Font(Font.SANS_SERIF, Font.PLAIN, FONT_SIZE));
        } catch (LinkageError | InternalError | RuntimeException e) {
            LOG.warn("The picture gets no legend. Install fontconfig, HarfBuzz and a font. because={}", e.toString());
            return sheet;
        }
    }

    private BufferedImage renderBelow(BufferedImage sheet, Font font) {
        List<Entry> entries = legend();
        Graphics2D measuring = sheet.createGraphics();
        List<Point> places = places(entries, measuring.getFontMetrics(font), sheet);
        measuring.dispose();
        int height = places.getLast().y + LINE_HEIGHT;
        var result = new BufferedImage(sheet.getWidth(), height, BufferedImage.TYPE_INT_RGB);
        Graphics2D graphics = result.createGraphics();
        graphics.drawImage(sheet, 0, 0, null);
        graphics.setFont(font);
        graphics.setRenderingHint(RenderingHints.KEY_TEXT_ANTIALIASING, RenderingHints.VALUE_TEXT_ANTIALIAS_ON);
        for (int i = 0; i < entries.size(); i++) {
            Point place = places.get(i);
            graphics.setColor(Color.decode(entries.get(i).colour()));
            graphics.fillRect(place.x, place.y, FONT_SIZE, FONT_SIZE);
            graphics.setColor(Color.WHITE);
            graphics.drawString(entries.get(i).name(), place.x + FONT_SIZE + GAP, place.y + FONT_SIZE - 1);
        }
        graphics.dispose();
        return result;
    }

    /** The top left corner of each entry, in lines below the sheet. */
    private static List<Point> places(List<Entry> entries, FontMetrics metrics, BufferedImage sheet) {
        List<Point> places = new ArrayList<>();
        int x = GAP;
        int y = sheet.getHeight() + GAP;
        for (Entry entry : entries) {
            int width = FONT_SIZE + metrics.stringWidth(entry.name()) + 3 * GAP;
            if (x > GAP && x + width > sheet.getWidth()) {
                x = GAP;
                y += LINE_HEIGHT;
            }
            places.add(new Point(x, y));
            x += width;
        }
        return places;
    }

    /** One class of a legend, with its colour in the form {@code #e69f00}. */
    public record Entry(String name, String colour) {}
}
