package org.asyndgan.imaging.patients;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.asyndgan.base.Sha256;
import org.asyndgan.imaging.labels.Foreground;

/** Selects the test cases if neither a manifest nor nnU-Net's test folders define the split. */
public final class HeldOut {

    /**
     * Holds out a fifth of the patients, rounded, chosen by a hash of their ids, or of the file name if there is no id.
     *
     * <p>That includes a fifth of the patients with a finding, which is any foreground in a label file.
     * Of several patients, at least one is held out. Each added patient can move one other between training and test,
     * which {@link #keeping} prevents.
     */
    public static final HeldOut FIFTH = keeping((_, _) -> Map.of());

    /** Holds out all cases, so the whole folder is a test set. */
    public static final HeldOut ALL = allNew((_, _) -> Map.of());

    private static final double SHARE = 0.2;

    /** If so many patients in a row have a finding, findings are not rare, and no further labels are read. */
    private static final int SAMPLED_PATIENTS = 10;

    private final boolean isAll;
    private final BiFunction<String, List<CaseFiles>, Map<String, Split>> earlier;

    private HeldOut(boolean isAll, BiFunction<String, List<CaseFiles>, Map<String, Split>> earlier) {
        this.isAll = isAll;
        this.earlier = earlier;
    }

    /**
     * Like {@link #FIFTH}, but known patients keep their split, and only new ones make up the fifth.
     *
     * @param earlier gives, for a site's name and its cases, the split of the known ones by their names
     */
    public static HeldOut keeping(BiFunction<String, List<CaseFiles>, Map<String, Split>> earlier) {
        return new HeldOut(/* isAll= */ false, earlier);
    }

    /** Like {@link #ALL}, but known patients keep their split, as in {@link #keeping}. */
    public static HeldOut allNew(BiFunction<String, List<CaseFiles>, Map<String, Split>> earlier) {
        return new HeldOut(/* isAll= */ true, earlier);
    }

    /** Returns the test groups among a site's cases. A group with any case that was trained on is never tested. */
    public Set<String> ofSite(String site, List<CaseFiles> cases) {
        Map<String, Split> known = earlier.apply(site, cases);
        Map<String, Boolean> isTested = new HashMap<>();
        cases.stream()
                .filter(files -> known.containsKey(files.name()))
                .forEach(files ->
                        isTested.merge(files.group(), known.get(files.name()) == Split.TEST, Boolean::logicalAnd));
        Map<String, List<CaseFiles>> groups = cases.stream().collect(Collectors.groupingBy(CaseFiles::group));
        return select(
                groups.keySet(),
                isTested,
                group -> groups.get(group).stream()
                        .anyMatch(files -> Foreground.values(files.label())
                                .map(values -> values.getSum() > 0)
                                .orElse(true)));
    }

    /** Returns the test groups among these patients or cases. */
    public Set<String> of(Collection<String> groups) {
        return select(groups, Map.of(), group -> true);
    }

    private Set<String> select(Collection<String> groups, Map<String, Boolean> isTested, Predicate<String> hasFinding) {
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
        List<String> candidates =
                ranked.stream().filter(group -> !isTested.containsKey(group)).toList();
        long lacking = Math.max(0, count - tested.size());
        if (!isAll && lacking > 0 && !ranked.stream().limit(SAMPLED_PATIENTS).allMatch(hasFinding)) {
            candidates =
                    stratified(candidates, ranked.stream().filter(hasFinding).collect(Collectors.toSet()), tested);
        }
        candidates.stream().limit(lacking).forEach(tested::add);
        return tested;
    }

    /** Puts first the patients who complete the fifth of those with a finding, and then the healthy ones. */
    private static List<String> stratified(List<String> candidates, Set<String> ill, Set<String> tested) {
        long lacking = Math.round(SHARE * ill.size())
                - tested.stream().filter(ill::contains).count();
        return Stream.of(
                        candidates.stream().filter(ill::contains).limit(Math.max(0, lacking)),
                        candidates.stream().filter(group -> !ill.contains(group)),
                        candidates.stream())
                .flatMap(Function.identity())
                .distinct()
                .toList();
    }

    /** A number in [0, 1) that depends only on the text. */
    public static double rank(String text) {
        byte[] hash = Sha256.newDigest().digest(text.getBytes(StandardCharsets.UTF_8));
        return (ByteBuffer.wrap(hash).getInt() & 0xFFFF_FFFFL) * 0x1p-32;
    }
}
