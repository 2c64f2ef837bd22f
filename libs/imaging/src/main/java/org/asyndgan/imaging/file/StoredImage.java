package org.asyndgan.imaging.file;

import java.awt.image.Raster;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.Optional;
import java.util.stream.IntStream;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.RawImage;

/**
 * The samples of a decoded file and the metadata needed to interpret them.
 *
 * <p>All accessors apply the file's {@link Orientation}.
 */
public final class StoredImage {

    private static final int FULL = 65_535;

    private final Raster raster;
    private final int colours;
    private final int bits;
    private final FileTags tags;
    private final Optional<Palette> palette;

    /**
     * Wraps the samples of a file.
     *
     * @param raster one or three bands of colour, optionally followed by alpha
     * @param bits bits per sample: 1 to 8 or 16 for integers, 32 or 64 for floating point
     */
    StoredImage(Raster raster, int bits, FileTags tags, Optional<Palette> palette) {
        this.raster = raster;
        this.colours = raster.getNumBands() < 3 ? 1 : 3;
        this.bits = bits;
        this.tags = tags;
        this.palette = palette;
    }

    public int height() {
        return orientation().transform().turnedHeight(raster.getHeight(), raster.getWidth());
    }

    public int width() {
        return orientation().transform().turnedWidth(raster.getHeight(), raster.getWidth());
    }

    public Orientation orientation() {
        return tags.orientation();
    }

    public Optional<Palette> palette() {
        return palette;
    }

    public boolean isLossy() {
        return tags.isLossy();
    }

    public boolean isFloat() {
        return bits > 16;
    }

    public boolean isWhiteZero() {
        return tags.isWhiteZero();
    }

    /**
     * Returns the image as displayed: the palette is applied, 0 is black, and alpha and redundant channels are dropped.
     *
     * <p>Floating-point samples are scaled to 16 bits, from [0, 1] if all are in that range, otherwise from their
     * finite range. NaN and infinities become 0.
     */
    public RawImage shown() {
        if (palette.isPresent()) {
            return resolved(palette.get());
        }
        if (isFloat()) {
            return scaled();
        }
        return integers(isWhiteZero());
    }

    /**
     * The values of a label file: palette indices or grey values.
     *
     * <p>WhiteIsZero files are not inverted, because mask-writing tools store the label values directly. Depths of 1 to
     * 4 bits are scaled to 8.
     *
     * @param byIndex whether to read palette indices instead of the palette's greys
     * @return one channel, or three if the colours differ
     */
    public RawImage numbers(boolean byIndex) {
        if (palette.isPresent()) {
            return byIndex ? planes(colours, Math.max(8, bits), (c, index) -> (int) index) : resolved(palette.get());
        }
        return integers(/* isInverted= */ false);
    }

    private RawImage integers(boolean isInverted) {
        int factor = bits < 8 ? 255 / ceiling() : 1;
        return planes(
                colours, Math.max(8, bits), (c, sample) -> factor * (int) (isInverted ? ceiling() - sample : sample));
    }

    private int ceiling() {
        return (1 << bits) - 1;
    }

    /** Whether a label's alpha channel carries information. */
    public enum Alpha {
        /** Alpha is absent or constant, or only the background is transparent. */
        HARMLESS,
        /** The colour is constant, so the mask is in the alpha channel. */
        CARRIES_ALL,
        /** Some non-zero pixels are fully or partly transparent. */
        CONTRADICTS
    }

    public Alpha alpha() {
        if (raster.getNumBands() % 2 != 0) {
            return Alpha.HARMLESS;
        }
        int band = raster.getNumBands() - 1;
        boolean varies = false;
        boolean hasColour = false;
        boolean contradicts = false;
        for (int p = 0; p < pixels(); p++) {
            for (int c = 0; c < colours; c++) {
                varies |= sample(band, p) != sample(band, 0);
                hasColour |= sample(c, p) != sample(0, 0);
                contradicts |= sample(band, p) != ceiling() && sample(c, p) != 0;
            }
        }
        if (!varies) {
            return Alpha.HARMLESS;
        }
        return hasColour ? contradicts ? Alpha.CONTRADICTS : Alpha.HARMLESS : Alpha.CARRIES_ALL;
    }

    private int pixels() {
        return raster.getHeight() * raster.getWidth();
    }

    /** The sample of a band at a row-major position of the stored image. */
    private double sample(int band, int position) {
        int width = raster.getWidth();
        return raster.getSampleDouble(raster.getMinX() + position % width, raster.getMinY() + position / width, band);
    }

    /** Converts every sample and moves it to its upright position. All channels of a palette read the index. */
    private RawImage planes(int channels, int depth, Conversion conversion) {
        double[] samples = new double[width()];
        RawImage image = new RawImage(channels, height(), width(), depth, (channel, y, row) -> {
            readUprightRow(palette.isPresent() ? 0 : channel, y, samples);
            for (int x = 0; x < row.length; x++) {
                row[x] = conversion.of(channel, samples[x]);
            }
        });
        return image.greyIfEqual();
    }

    private void readUprightRow(int band, int y, double[] row) {
        Dihedral transform = orientation().transform();
        if (transform.equals(Dihedral.IDENTITY)) {
            raster.getSamples(raster.getMinX(), raster.getMinY() + y, row.length, 1, band, row);
        } else {
            Arrays.setAll(
                    row,
                    x -> sample(band, transform.source(y * row.length + x, raster.getHeight(), raster.getWidth())));
        }
    }

    private RawImage resolved(Palette entries) {
        return planes(
                entries.isColoured() ? 3 : 1,
                8,
                (c, index) -> entries.sample(Math.min((int) index, entries.size() - 1), c));
    }

    private RawImage scaled() {
        DoubleSummaryStatistics finite = IntStream.range(0, colours * pixels())
                .mapToDouble(i -> sample(i / pixels(), i % pixels()))
                .filter(Double::isFinite)
                .summaryStatistics();
        double low = finite.getMin();
        double high = finite.getMax();
        boolean isUnit = low >= 0 && high <= 1;
        double black = isUnit ? 0 : low;
        double scale = isUnit ? FULL : high > low ? FULL / (high - low) : 0;
        boolean isInverted = isWhiteZero();
        return planes(colours, 16, (c, sample) -> {
            int grey = Double.isFinite(sample) ? (int) Math.round((sample - black) * scale) : 0;
            return isInverted ? FULL - grey : grey;
        });
    }

    private interface Conversion {
        int of(int channel, double sample);
    }
}
