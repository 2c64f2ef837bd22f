package org.asyndgan.generator.algorithm.folding;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.asyndgan.protocol.Rejection;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.port.Arrival.Source;
import org.asyndgan.protocol.port.GeneratorInbox;
import org.asyndgan.protocol.port.GeneratorOutbox;

/**
 * Limits the resources that a faulty or hostile site can consume at the generator, even before it has joined.
 *
 * <p>Each topic of a site may hold five consecutive faulty records and a fixed number of records that do not answer an
 * open batch. Masks also have a budget of bytes.
 * Beyond that the topic is muted and the site is barred. Counts reset on restart. Not thread-safe.
 */
public final class TopicBudgets {

    static final int MAX_FAULTS_IN_A_ROW = 5;
    static final int MAX_RECORDS = 10_000;
    static final int MAX_DEAD_LETTERS = 100;

    private final Map<SiteTopic, Integer> records = new HashMap<>();
    private final Map<SiteTopic, Integer> faults = new HashMap<>();
    private final Map<SiteTopic, Integer> deadLetters = new HashMap<>();
    private final Map<SiteId, Long> maskBytes = new HashMap<>();
    private final Set<SiteId> barred = new HashSet<>();
    private final int maxMasks;
    private final GeneratorInbox inbox;
    private final GeneratorOutbox outbox;
    private final GeneratorObserver observer;

    public TopicBudgets(RunSettings run, GeneratorInbox inbox, GeneratorOutbox outbox, GeneratorObserver observer) {
        this.maxMasks = SharedMask.maxPerSite(run);
        this.inbox = inbox;
        this.outbox = outbox;
        this.observer = observer;
    }

    /** Counts a manifest, a mask or an unusable answer against the topic's budget. */
    void count(SiteId site, Source source, long offset) {
        int max = source == Source.MASKS ? maxMasks : MAX_RECORDS;
        if (records.merge(new SiteTopic(site, source), 1, Integer::sum) > max) {
            bar(site, source, offset, "exceeds the budget of " + max + " records");
        }
    }

    /** Counts a mask against both of its budgets. */
    void countMask(SiteId site, int packedBytes, long offset) {
        count(site, Source.MASKS, offset);
        if (maskBytes.merge(site, (long) packedBytes, Long::sum) > SharedMask.MAX_BYTES_PER_SITE) {
            bar(site, Source.MASKS, offset, "exceeds the budget of " + SharedMask.MAX_BYTES_PER_SITE + " bytes");
        }
    }

    void clearFaults(SiteId site, Source source) {
        faults.remove(new SiteTopic(site, source));
    }

    void fault(SiteId site, Source source, long offset, Rejection why) {
        reject(site, source, offset, why);
        count(site, source, offset);
        if (faults.merge(new SiteTopic(site, source), 1, Integer::sum) == MAX_FAULTS_IN_A_ROW) {
            bar(site, source, offset, "is the last of " + MAX_FAULTS_IN_A_ROW + " faulty records in a row");
        }
    }

    /** Writes a dead letter, unless the topic has already caused too many of them. */
    void reject(SiteId site, Source source, long offset, Rejection why) {
        if (deadLetters.merge(new SiteTopic(site, source), 1, Integer::sum) <= MAX_DEAD_LETTERS
                || why.kind() == Rejection.Kind.OVER_BUDGET) {
            outbox.deadLetter(site, source, offset, why);
            observer.rejected(site, why);
        }
    }

    boolean isBarred(SiteId site) {
        return barred.contains(site);
    }

    private void bar(SiteId site, Source source, long offset, String reason) {
        barred.add(site);
        inbox.mute(site, source);
        reject(
                site,
                source,
                offset,
                new Rejection(Rejection.Kind.OVER_BUDGET, reason + "; the site is excluded from this run"));
    }

    private record SiteTopic(SiteId site, Source source) {}
}
