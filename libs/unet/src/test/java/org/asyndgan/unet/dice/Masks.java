package org.asyndgan.unet.dice;

import org.asyndgan.imaging.image.LabelMap;

/** Masks written as text: one line per row, a digit for a class, a dot for the background. */
final class Masks {

    private Masks() {}

    static LabelMap labels(int classes, String... rows) {
        byte[] indices = new byte[rows.length * rows[0].length()];
        for (int p = 0; p < indices.length; p++) {
            char c = rows[p / rows[0].length()].charAt(p % rows[0].length());
            indices[p] = (byte) (c == '.' ? 0 : c - '0');
        }
        return LabelMap.adopt(rows.length, rows[0].length(), classes, indices);
    }
}
