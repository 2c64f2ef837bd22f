package org.asyndgan.generator.algorithm.draft;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.asyndgan.generator.algorithm.image.DraftStyle;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;

/**
 * Derives the sites' styles from their answers. A style can hold other sites' means, so snapshots do not store it.
 *
 * @param sites those that have had a batch, in the order of their rows of the site embedding
 */
public record DraftStyles(
        RunSettings run,
        List<SiteId> sites,
        Function<SiteId, IntensitySums> sums,
        Predicate<SiteId> hasBodies,
        Predicate<SiteId> hasContext,
        Predicate<SiteId> isGrey) {

    /**
     * A site that the draft network has not learnt from borrows the style of one that it has. Preferred is a site that is
     * still in use, then one that agrees in sharing bodies, then the one with most answers.
     */
    public DraftStyle ownOrBorrowed(SiteId site, Set<SiteId> learnt, ToLongFunction<SiteId> answers) {
        return sites.stream()
                .max(Comparator.<SiteId, Boolean>comparing(learnt::contains)
                        .thenComparing(site::equals)
                        .thenComparing(other -> hasBodies.test(other) == hasBodies.test(site))
                        .thenComparingLong(answers))
                .map(source -> own(source, learnt))
                .orElse(DraftStyle.withoutDraft(isGrey.test(site)));
    }

    /** A channel for which the site has never answered gets the mean of the {@code usable} sites. */
    DraftStyle own(SiteId site, Set<SiteId> usable) {
        IntensitySums own = sums.apply(site);
        IntensitySums all = pooled(usable);
        List<Float> means = IntStream.range(0, own.sums().length)
                .mapToObj(i -> (float) own.mean(i, all.mean(i, 0)))
                .toList();
        return new DraftStyle(
                run.generator().siteCode() == 0 ? 0 : sites.indexOf(site) % DraftStyle.COUNT,
                run.channels(),
                means,
                hasBodies.test(site),
                hasBodies.test(site) && own.isBackgroundBlack(),
                hasContext.test(site),
                isGrey.test(site));
    }

    public boolean hasAnswersFor(int classIndex, Set<SiteId> among) {
        return pooled(among).classCounts()[classIndex] > 0;
    }

    IntensitySums pooled(Set<SiteId> among) {
        return sites.stream()
                .filter(among::contains)
                .sorted()
                .map(sums)
                .reduce(IntensitySums.empty(run.classes(), run.channels()), IntensitySums::plus);
    }
}
