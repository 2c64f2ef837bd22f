package org.asyndgan.imaging.intensity;

import java.util.Comparator;

/**
 * One class in one channel.
 *
 * @param classIndex among the run's labels, without a body class; at least 1
 */
public record ClassChannel(int classIndex, int channel) implements Comparable<ClassChannel> {

    private static final Comparator<ClassChannel> ORDER =
            Comparator.comparingInt(ClassChannel::classIndex).thenComparingInt(ClassChannel::channel);

    @Override
    public int compareTo(ClassChannel other) {
        return ORDER.compare(this, other);
    }
}
