package org.asyndgan.protocol;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.asyndgan.imaging.inspect.SiteProfile;

/**
 * The intensities of the classes at one site: how they vary between patients, and within a patient.
 *
 * <p>It is a factor model, so its size is linear in the number of classes and any values give valid covariances. In
 * class k, a channel's pixel is mean + common · u + specific · v_k + texture · z_k. The vectors u, v_k and z_k are
 * standard normal, with one element per channel: u and v_k are sampled per patient, and z_k varies over the image.
 *
 * @param entries sorted by class and channel; those that the site lacks or withholds are left out
 */
public record ClassStatistics(List<Entry> entries) {

    private static final Comparator<Entry> ORDER =
            Comparator.comparingInt(Entry::classIndex).thenComparingInt(Entry::channel);

    public static final ClassStatistics NONE = new ClassStatistics(List.of());

    /** The number of patients that must have a class before its statistics may leave a site. */
    public static final int MIN_PATIENTS = SiteProfile.MIN_PATIENTS;

    /** No standard deviation of values in [-1, 1] exceeds this. */
    public static final float MAX_LOADING = 2;

    public ClassStatistics {
        entries = List.copyOf(entries);
        for (int i = 1; i < entries.size(); i++) {
            if (ORDER.compare(entries.get(i - 1), entries.get(i)) >= 0) {
                throw new IllegalArgumentException(
                        "Class statistics must be sorted by class and channel, without repeats");
            }
        }
    }

    /** Throws {@link IllegalArgumentException} unless the statistics are for these numbers of classes and channels. */
    public void requireShape(int classes, int channels) {
        if (entries.stream()
                .anyMatch(entry ->
                        entry.classIndex() >= classes || entry.texture().size() != channels)) {
            throw new IllegalArgumentException(
                    "Class statistics do not fit " + classes + " classes and " + channels + " channels");
        }
    }

    public boolean hasClass(int classIndex) {
        return entries.stream().anyMatch(entry -> entry.classIndex() == classIndex);
    }

    public Optional<Entry> find(int classIndex, int channel) {
        for (Entry entry : entries) {
            if (entry.classIndex() == classIndex && entry.channel() == channel) {
                return Optional.of(entry);
            }
        }
        return Optional.empty();
    }

    /** Counts the measured numbers, each of which takes four bytes in a message. */
    public int numbers() {
        return entries.stream()
                .mapToInt(entry -> 2 + 3 * entry.texture().size())
                .sum();
    }

    /** Adds the classes and channels that only the other statistics have. */
    public ClassStatistics completedBy(ClassStatistics other) {
        SortedSet<Entry> union = new TreeSet<>(ORDER);
        union.addAll(entries);
        union.addAll(other.entries);
        return new ClassStatistics(List.copyOf(union));
    }

    /** Omits the values, which must not reach a log. */
    @Override
    public String toString() {
        return "ClassStatistics[" + entries.size() + " entries]";
    }

    /**
     * One channel of one class. The constructor throws {@link IllegalArgumentException} for values out of range.
     *
     * @param mean in [-1, 1]
     * @param common loadings on the factors that a patient's classes share; like the next two, C values in [-2, 2]
     * @param specific loadings on the factors of this class
     * @param texture loadings on the class's textures
     * @param coarseness the correlation of pixels that are a sixteenth of the image apart, in [0, 1]
     */
    public record Entry(
            int classIndex,
            int channel,
            float mean,
            List<Float> common,
            List<Float> specific,
            List<Float> texture,
            float coarseness) {

        public Entry {
            common = List.copyOf(common);
            specific = List.copyOf(specific);
            texture = List.copyOf(texture);
            int channels = texture.size();
            boolean hasShape = classIndex >= 0
                    && channel >= 0
                    && channel < channels
                    && common.size() == channels
                    && specific.size() == channels;
            boolean isInRange = Math.abs(mean) <= 1
                    && coarseness >= 0
                    && coarseness <= 1
                    && Stream.of(common, specific, texture)
                            .flatMap(List::stream)
                            .allMatch(value -> Math.abs(value) <= MAX_LOADING);
            if (!hasShape || !isInRange) {
                throw new IllegalArgumentException("The statistics of class " + classIndex + " in channel " + channel
                        + " have the wrong length, or values out of range");
            }
        }
    }
}
