package org.asyndgan.imaging.image;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The components (objects) of each foreground class of a label map: 8-connected in a picture, and 26-connected in a volume.
 *
 * <p>Objects are numbered from 1 in raster order; 0 is the background.
 */
public final class ConnectedComponents {

    private static final int FIRST_STACK = 256;

    private final int[] numbers;
    private final List<Integer> areas = new ArrayList<>();
    private final List<Integer> classes = new ArrayList<>();

    public ConnectedComponents(LabelMap labels) {
        this(labels, 1);
    }

    /** Takes the stacked slices of a volume, [slices · H, W]. */
    public ConnectedComponents(LabelMap labels, int slices) {
        this.numbers = new int[labels.size()];
        for (int p = 0; p < numbers.length; p++) {
            if (labels.at(p) != 0 && numbers[p] == 0) {
                classes.add(labels.at(p));
                areas.add(flood(labels, slices, p, classes.size()));
            }
        }
    }

    private int flood(LabelMap labels, int slices, int start, int number) {
        int width = labels.width();
        int height = labels.height() / slices;
        int[] stack = new int[FIRST_STACK];
        int depth = 0;
        int area = 0;
        stack[depth++] = start;
        numbers[start] = number;
        while (depth > 0) {
            int p = stack[--depth];
            area++;
            int z = p / width / height;
            int y = p / width % height;
            int x = p % width;
            for (int slice = Math.max(0, z - 1); slice <= Math.min(slices - 1, z + 1); slice++) {
                for (int row = Math.max(0, y - 1); row <= Math.min(height - 1, y + 1); row++) {
                    for (int column = Math.max(0, x - 1); column <= Math.min(width - 1, x + 1); column++) {
                        int next = (slice * height + row) * width + column;
                        if (numbers[next] == 0 && labels.at(next) == labels.at(start)) {
                            numbers[next] = number;
                            if (depth == stack.length) {
                                stack = Arrays.copyOf(stack, 2 * depth);
                            }
                            stack[depth++] = next;
                        }
                    }
                }
            }
        }
        return area;
    }

    public int count() {
        return areas.size();
    }

    /** The object at a row-major position, 0 for the background. */
    public int at(int position) {
        return numbers[position];
    }

    /** Returns the area in pixels of an object, numbered 1 … {@link #count()}. */
    public int area(int object) {
        return areas.get(object - 1);
    }

    /** Returns the class of an object, numbered 1 … {@link #count()}. */
    public int classOf(int object) {
        return classes.get(object - 1);
    }
}
