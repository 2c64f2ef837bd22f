package org.asyndgan.imaging.image;

import static org.assertj.core.api.Assertions.assertThat;

import org.asyndgan.base.FloatTensor;
import org.junit.jupiter.api.Test;

class BodyMaskTest {

    /** '#' is tissue, 'x' labelled tissue, and 'o' a dark hole; '+' is a bright speck outside the body. */
    private static final String PICTURE = String.join(
            "",
            "........", //
            ".#####.+", //
            ".#oo##..", //
            ".#oo#x..", //
            ".#####..", //
            "........");

    private static final LabelMap LABELS = mask("x");

    @Test
    void fillsHolesDropsSpecksAndMovesLabelsUp() {
        assertThat(BodyMask.added(LABELS, body("#x+"))).isEqualTo(mask("#o", "x"));
    }

    @Test
    void findsTissueInAnyChannel() {
        assertThat(BodyMask.added(LABELS, body("", "#x", ""))).isEqualTo(mask("#o", "x"));
    }

    @Test
    void removingTheBodyRestoresTheLabels() {
        assertThat(BodyMask.removed(BodyMask.added(LABELS, body("#x")))).isEqualTo(LABELS);
        assertThat(BodyMask.withheld(LABELS)).isEqualTo(mask("", "x"));
        assertThat(BodyMask.removed(BodyMask.withheld(LABELS))).isEqualTo(LABELS);
    }

    @Test
    void cleansOnlyDarkPixelsOutsideTheBody() {
        LabelMap body = mask("#o", "x");

        assertThat(BodyMask.withCleanBackground(image(-0.9f, ".#ox+"), body)).isEqualTo(image(-0.9f, "#ox"));
        assertThat(BodyMask.withCleanBackground(image(0, "+"), body)).isEqualTo(image(0, "+"));
    }

    /** The body of a slice with textured tissue at the given symbols of each channel, and 8 x 8 pixels per symbol. */
    private static BinaryImage body(String... channels) {
        var outline = new BodyOutline(48, 64, 1, 1);
        for (String symbols : channels) {
            float[] values = new float[48 * 64];
            for (int p = 0; p < values.length; p++) {
                char symbol = PICTURE.charAt(p / 64 / 8 * 8 + p % 64 / 8);
                values[p] = symbols.indexOf(symbol) < 0 ? 0 : symbol == '+' ? 9 : 1 + p % 5;
            }
            outline.addChannel(values, 0);
        }
        return outline.body().resized(new Resize(6, 8));
    }

    /** An image with this value at the given symbols and -1 elsewhere. */
    private static FloatTensor image(float value, String symbols) {
        float[] values = new float[PICTURE.length()];
        for (int p = 0; p < values.length; p++) {
            values[p] = symbols.indexOf(PICTURE.charAt(p)) >= 0 ? value : -1;
        }
        return FloatTensor.adopt(values, 1, 6, 8);
    }

    /** A mask with the given symbols for each class from 1 on. */
    private static LabelMap mask(String... symbols) {
        byte[] classes = new byte[PICTURE.length()];
        for (int p = 0; p < classes.length; p++) {
            for (int k = 0; k < symbols.length; k++) {
                classes[p] = symbols[k].indexOf(PICTURE.charAt(p)) >= 0 ? (byte) (k + 1) : classes[p];
            }
        }
        return LabelMap.adopt(6, 8, symbols.length + 1, classes);
    }
}
