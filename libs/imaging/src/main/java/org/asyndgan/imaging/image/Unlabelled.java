package org.asyndgan.imaging.image;

import java.util.BitSet;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.asyndgan.base.FloatTensor;

/**
 * What the annotation of an image leaves open. Class indices are those of the labels, without a body class.
 *
 * @param hosts for each class that was not annotated, the class that its pixels have instead, usually the background
 * @param pixelsOrNull 1 at each pixel whose class is unknown, otherwise 0
 */
public record Unlabelled(Map<Integer, Integer> hosts, LabelMap pixelsOrNull) {

    public static final Unlabelled NONE = new Unlabelled(Map.of(), null);

    /** Unknown strips up to twice this many pixels wide are closed, such as the rims of PASCAL VOC. */
    private static final int FILL_DISTANCE = 3;

    public Unlabelled {
        hosts = Collections.unmodifiableMap(new TreeMap<>(hosts));
    }

    public boolean isEmpty() {
        return hosts.isEmpty() && pixelsOrNull == null;
    }

    /** Whether the class at a row-major position is unknown. */
    public boolean isUnknown(int position) {
        return pixelsOrNull != null && pixelsOrNull.at(position) > 0;
    }

    public int unknownPixels() {
        return pixelsOrNull == null ? 0 : pixelsOrNull.histogram()[1];
    }

    /** The class that the annotation gives to the pixels of class {@code k}. */
    public int annotatedAs(int k) {
        return hosts.getOrDefault(k, k);
    }

    /** Applies the geometric transform of the labels. */
    public Unlabelled transformed(UnaryOperator<LabelMap> transform) {
        return pixelsOrNull == null ? this : new Unlabelled(hosts, transform.apply(pixelsOrNull));
    }

    /** Also marks as unknown every pixel that could belong to a class that was not annotated. */
    public Unlabelled withHostsUnknown(LabelMap labels) {
        if (hosts.isEmpty()) {
            return this;
        }
        BitSet isHost = new BitSet();
        hosts.values().forEach(isHost::set);
        return new Unlabelled(
                hosts,
                LabelMap.generate(
                        labels.height(), labels.width(), 2, p -> isUnknown(p) || isHost.get(labels.at(p)) ? 1 : 0));
    }

    /** Overwrites the unknown pixels in all channels of [C, H, W]. */
    public FloatTensor blanked(FloatTensor maps, float value) {
        if (pixelsOrNull == null) {
            return maps;
        }
        float[] values = maps.toArray();
        for (int first = 0; first < values.length; first += pixelsOrNull.size()) {
            for (int p = 0; p < pixelsOrNull.size(); p++) {
                if (isUnknown(p)) {
                    values[first + p] = value;
                }
            }
        }
        return FloatTensor.adopt(values, maps.shape());
    }

    /** Gives unknown pixels near known ones the class of the nearest, so that a mask keeps the shape of its structures. */
    public LabelMap filled(LabelMap labels) {
        if (pixelsOrNull == null) {
            return labels;
        }
        byte[] classes = labels.toArray();
        byte[] isOpen = pixelsOrNull.toArray();
        for (int round = 0; round < FILL_DISTANCE; round++) {
            byte[] wasOpen = isOpen.clone();
            for (int p = 0; p < classes.length; p++) {
                int source = wasOpen[p] == 0 ? -1 : knownNeighbour(wasOpen, p, labels.width());
                if (source >= 0) {
                    classes[p] = classes[source];
                    isOpen[p] = 0;
                }
            }
        }
        return LabelMap.adopt(labels.height(), labels.width(), labels.classes(), classes);
    }

    private static int knownNeighbour(byte[] isOpen, int p, int width) {
        int left = p % width > 0 ? p - 1 : -1;
        int right = p % width < width - 1 ? p + 1 : -1;
        for (int next : new int[] {left, right, p - width, p + width}) {
            if (next >= 0 && next < isOpen.length && isOpen[next] == 0) {
                return next;
            }
        }
        return -1;
    }
}
