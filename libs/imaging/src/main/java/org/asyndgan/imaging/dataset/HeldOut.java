package org.asyndgan.imaging.dataset;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.asyndgan.base.Sha256;

/** Selects the test cases if neither a manifest nor nnU-Net's test folders define the split. */
public final class HeldOut {

    /**
     * Holds out a fifth of the patients, rounded, chosen by a hash of their ids, or of the file name if there is no id.
     *
     * <p>Of several patients, at least one is held out. Each added patient can move one other between training and test,
     * which {@link #keeping} prevents.
     */
    public static final HeldOut FIFTH = keeping(site -> Map.of());

    /** Holds out all cases, so the whole folder is a test set. */
    public static final HeldOut ALL = new HeldOut(/* isAll= */ true, site -> Map.of());

    private static final double SHARE = 0.2;

    private final boolean isAll;
    private final Function<String, Map<String, Split>> earlier;

    private HeldOut(boolean isAll, Function<String, Map<String, Split>> earlier) {
        this.isAll = isAll;
        this.earlier = earlier;
    }

    /**
     * Like {@link #FIFTH}, but known patients keep their split, and only new ones make up the fifth.
     *
     * @param earlier gives the split of each known case of a site, by their names
     */
    public static HeldOut keeping(Function<String, Map<String, Split>> earlier) {
        return new HeldOut(/* isAll= */ false, earlier);
    }

    /** Returns the test groups among a site's cases. A group with any case that was trained on is never tested. */
    Set<String> ofSite(String site, List<CaseFiles> cases) {
        Map<String, Split> known = earlier.apply(site);
        Map<String, Boolean> isTested = new HashMap<>();
        cases.stream()
                .filter(files -> known.containsKey(files.name()))
                .forEach(files ->
                        isTested.merge(files.group(), known.get(files.name()) == Split.TEST, Boolean::logicalAnd));
        return select(cases.stream().map(CaseFiles::group).toList(), isTested);
    }

    /** Returns the test groups among these patients or cases. */
    Set<String> of(Collection<String> groups) {
        return select(groups, Map.of());
    }

    private Set<String> select(Collection<String> groups, Map<String, Boolean> isTested) {
        List<String> ranked = groups.stream()
                .distinct()
                .map(group -> Map.entry(group, rank(group)))
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .toList();
        long count =
                isAll ? ranked.size() : Math.min(Math.max(1, Math.round(SHARE * ranked.size())), ranked.size() - 1L);
        Set<String> tested =
                isTested.keySet().stream().filter(isTested::get).collect(Collectors.toCollection(HashSet::new));
        ranked.stream()
                .filter(group -> !isTested.containsKey(group))
                .limit(Math.max(0, count - tested.size()))
                .forEach(tested::add);
        return tested;
    }

    /** A number in [0, 1) that depends only on the text. */
    public static double rank(String text) {
        byte[] hash = Sha256.newDigest().digest(text.getBytes(StandardCharsets.UTF_8));
        return (ByteBuffer.wrap(hash).getInt() & 0xFFFF_FFFFL) * 0x1p-32;
    }
}
