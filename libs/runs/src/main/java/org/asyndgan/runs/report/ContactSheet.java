package org.asyndgan.runs.report;

import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.LazyList;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.output.PngFile;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.page.ClassColours;
import org.asyndgan.runtime.page.Drawing;

/** A picture of some images with all channels, each beside its mask, in one band per source, above a legend. */
public final class ContactSheet {

    private static final int COLUMNS = 3;
    private static final int ROWS_PER_SITE = 2;
    private static final int MAX_CASES = 12;
    private static final int ZOOM = 2;
    private static final int GAP = 8;

    private ContactSheet() {}

    /** Writes what the networks will see as a PNG file. The sites follow each other from the top, in name order. */
    public static void write(Path file, DatasetFolder data, RunSettings run) throws IOException {
        List<SiteFolder> sites = data.trainingSites().isEmpty() ? data.sites() : data.trainingSites();
        write(file, new LazyList<>(sites.size(), s -> samples(firstCases(sites.get(s), run))), ROWS_PER_SITE, run);
    }

    /** Writes a private PNG file with a band of {@code rows} rows for each list, from its least to its most foreground. */
    public static void write(Path file, List<List<TrainingSample>> bands, int rows, RunSettings run)
            throws IOException {
        int side = ZOOM * run.image().size();
        int wide = side * (run.isRgb() ? 1 : run.channels());
        int cell = wide + side + GAP;
        int band = rows * side + GAP;
        var sheet = new BufferedImage(COLUMNS * cell, bands.size() * band, BufferedImage.TYPE_INT_RGB);
        ClassColours colours = ClassColours.of(run);
        for (int s = 0; s < bands.size(); s++) {
            List<TrainingSample> samples = EvenlySpaced.of(
                    bands.get(s).stream()
                            .sorted(Comparator.comparingInt(
                                    sample -> -sample.labels().histogram()[0]))
                            .toList(),
                    COLUMNS * rows);
            for (int i = 0; i < samples.size(); i++) {
                colours = ClassColours.of(run, samples.get(i).labels());
                int left = i % COLUMNS * cell;
                int top = s * band + i / COLUMNS * side;
                paste(Drawing.image(samples.get(i).image(), run.isRgb()), sheet, left, top);
                paste(Drawing.mask(samples.get(i).labels(), run), sheet, left + wide, top);
            }
        }
        PngFile.writePrivate(file, colours.withLegend(sheet));
    }

    private static SiteDataset firstCases(SiteFolder site, RunSettings run) {
        List<CaseFiles> cases = site.cases(Split.TRAIN).isEmpty() ? site.cases() : site.cases(Split.TRAIN);
        var some = site.withCases(cases.subList(0, Math.min(MAX_CASES, cases.size())));
        return Preparation.of(some, run.classTable(), run.dataset()).onHeap();
    }

    private static List<TrainingSample> samples(SiteDataset images) {
        return Stream.concat(
                        IntStream.range(0, images.trainSize()).mapToObj(i -> images.sample(i, 0)),
                        images.testSamples().stream())
                .toList();
    }

    private static void paste(byte[] png, BufferedImage sheet, int left, int top) throws IOException {
        BufferedImage tile = ImageIO.read(new ByteArrayInputStream(png));
        for (int y = 0; y < ZOOM * tile.getHeight(); y++) {
            for (int x = 0; x < ZOOM * tile.getWidth(); x++) {
                sheet.setRGB(left + x, top + y, tile.getRGB(x / ZOOM, y / ZOOM));
            }
        }
    }
}
