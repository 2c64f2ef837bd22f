package org.asyndgan.imaging.file;

import java.awt.image.Raster;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import org.asyndgan.imaging.image.RawImage;

/**
 * The samples of a decoded file and the metadata needed to interpret them.
 *
 * <p>All accessors apply the file's {@link Orientation}.
 */
public final class StoredImage {

    private static final int FULL = 65_535;

    private final Raster raster;
    private final Kind kind;
    private final Orientation orientation;
    private final Optional<Palette> palette;

    StoredImage(Raster raster, Kind kind, Orientation orientation, Optional<Palette> palette) {
        this.raster = raster;
        this.kind = kind;
        this.orientation = orientation;
        this.palette = palette;
    }

    /**
     * The sample format.
     *
     * @param colours 1 or 3, the bands before alpha
     * @param bits bits per sample: 1 to 8 or 16 for integers, 32 or 64 for floating point
     * @param isWhiteZero whether the file is a WhiteIsZero TIFF
     * @param hasAlpha whether the last band is alpha
     * @param isLossy whether the samples were JPEG-compressed
     */
    record Kind(int colours, int bits, boolean isFloat, boolean isWhiteZero, boolean hasAlpha, boolean isLossy) {

        int ceiling() {
            return (1 << bits) - 1;
        }
    }

    public int height() {
        return orientation.swapsAxes() ? raster.getWidth() : raster.getHeight();
    }

    public int width() {
        return orientation.swapsAxes() ? raster.getHeight() : raster.getWidth();
    }

    public Orientation orientation() {
        return orientation;
    }

    public Optional<Palette> palette() {
        return palette;
    }

    public boolean isLossy() {
        return kind.isLossy();
    }

    public boolean isFloat() {
        return kind.isFloat();
    }

    public boolean isWhiteZero() {
        return kind.isWhiteZero();
    }

    /**
     * Returns the image as displayed: the palette is applied, 0 is black, and alpha and redundant channels are dropped.
     *
     * <p>Floating-point samples are scaled to 16 bits, from [0, 1] if all are in that range, otherwise from their
     * finite range. NaN and infinities become 0.
     */
    public RawImage shown() {
        if (palette.isPresent()) {
            return greyIfEqual(resolved(palette.get()));
        }
        if (kind.isFloat()) {
            return greyIfEqual(scaled());
        }
        int ceiling = kind.ceiling();
        int factor = kind.bits() < 8 ? 255 / ceiling : 1;
        return greyIfEqual(planes(sample -> (kind.isWhiteZero() ? ceiling - sample : sample) * factor));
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
            return byIndex ? planes(sample -> sample) : greyIfEqual(resolved(palette.get()));
        }
        int factor = kind.bits() < 8 ? 255 / kind.ceiling() : 1;
        return greyIfEqual(planes(sample -> sample * factor));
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
        if (!kind.hasAlpha()) {
            return Alpha.HARMLESS;
        }
        int band = raster.getNumBands() - 1;
        boolean varies = false;
        boolean hasColour = false;
        boolean contradicts = false;
        int[] alpha = new int[raster.getWidth()];
        int[] colour = new int[raster.getWidth()];
        int first = raster.getSample(raster.getMinX(), raster.getMinY(), band);
        int firstColour = raster.getSample(raster.getMinX(), raster.getMinY(), 0);
        for (int row = 0; row < raster.getHeight(); row++) {
            readRow(row, band, alpha);
            for (int c = 0; c < kind.colours(); c++) {
                readRow(row, c, colour);
                for (int column = 0; column < colour.length; column++) {
                    varies |= alpha[column] != first;
                    hasColour |= colour[column] != firstColour;
                    contradicts |= alpha[column] != kind.ceiling() && colour[column] != 0;
                }
            }
        }
        if (!varies) {
            return Alpha.HARMLESS;
        }
        return hasColour ? contradicts ? Alpha.CONTRADICTS : Alpha.HARMLESS : Alpha.CARRIES_ALL;
    }

    private void readRow(int row, int band, int[] into) {
        raster.getSamples(raster.getMinX(), raster.getMinY() + row, into.length, 1, band, into);
    }

    private RawImage planes(IntUnaryOperator meaning) {
        return planes(kind.colours(), Math.max(8, kind.bits()), (c, sample) -> meaning.applyAsInt((int) sample));
    }

    /** Converts every sample and moves it to its upright position. All channels of a palette read the index. */
    private RawImage planes(int channels, int bits, Conversion conversion) {
        RawImage.Builder image = RawImage.builder(channels, height(), width(), bits);
        double[] row = new double[raster.getWidth()];
        for (int c = 0; c < channels; c++) {
            for (int r = 0; r < raster.getHeight(); r++) {
                raster.getSamples(
                        raster.getMinX(), raster.getMinY() + r, row.length, 1, palette.isPresent() ? 0 : c, row);
                for (int column = 0; column < row.length; column++) {
                    int y = orientation.shownRow(r, column, raster.getHeight(), row.length);
                    int x = orientation.shownColumn(r, column, raster.getHeight(), row.length);
                    image.set(c, y, x, conversion.of(c, row[column]));
                }
            }
        }
        return image.build();
    }

    private RawImage resolved(Palette colours) {
        return planes(
                colours.isColoured() ? 3 : 1,
                8,
                (c, index) -> colours.sample(Math.min((int) index, colours.size() - 1), c));
    }

    private RawImage scaled() {
        double low = Double.POSITIVE_INFINITY;
        double high = Double.NEGATIVE_INFINITY;
        double[] row = new double[raster.getWidth()];
        for (int c = 0; c < kind.colours(); c++) {
            for (int r = 0; r < raster.getHeight(); r++) {
                raster.getSamples(raster.getMinX(), raster.getMinY() + r, row.length, 1, c, row);
                for (double sample : row) {
                    if (Double.isFinite(sample)) {
                        low = Math.min(low, sample);
                        high = Math.max(high, sample);
                    }
                }
            }
        }
        boolean isUnit = low >= 0 && high <= 1;
        double black = isUnit ? 0 : low;
        double scale = isUnit ? FULL : high > low ? FULL / (high - low) : 0;
        return planes(kind.colours(), 16, (c, sample) -> {
            int grey = Double.isFinite(sample) ? (int) Math.round((sample - black) * scale) : 0;
            return kind.isWhiteZero() ? FULL - grey : grey;
        });
    }

    private static RawImage greyIfEqual(RawImage image) {
        return image.isGrey() ? image.firstChannel() : image;
    }

    private interface Conversion {
        int of(int channel, double sample);
    }
}
