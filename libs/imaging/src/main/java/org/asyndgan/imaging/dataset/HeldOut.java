package org.asyndgan.imaging.dataset;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.asyndgan.base.Sha256;

/** Selects the test cases if neither a manifest nor nnU-Net's test folders define the split. */
public enum HeldOut {
    /**
     * Holds out a fifth of the patients, rounded, chosen by a hash of their ids, or of the file name if there is no id.
     *
     * <p>Of several patients, at least one is held out. Each added patient can move one other between training and test,
     * and a new picture can also move its {@link NearDuplicates}.
     */
    FIFTH,
    /** Holds out all cases, so the whole folder is a test set. */
    ALL;

    private static final double SHARE = 0.2;

    /** Returns the test groups among these patients or cases. {@code purpose} selects an independent hash. */
    Set<String> of(Collection<String> groups, String purpose) {
        List<String> ranked = groups.stream()
                .distinct()
                .map(group -> Map.entry(group, rank(purpose + group)))
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .toList();
        long selected = Math.round(SHARE * ranked.size());
        long count = this == ALL ? ranked.size() : Math.min(Math.max(1, selected), ranked.size() - 1L);
        return Set.copyOf(ranked.subList(0, (int) Math.max(0, count)));
    }

    /** A number in [0, 1) that depends only on the text. */
    public static double rank(String text) {
        byte[] hash = Sha256.newDigest().digest(text.getBytes(StandardCharsets.UTF_8));
        return (ByteBuffer.wrap(hash).getInt() & 0xFFFF_FFFFL) * 0x1p-32;
    }
}
