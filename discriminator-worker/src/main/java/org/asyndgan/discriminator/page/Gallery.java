package org.asyndgan.discriminator.page;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.protocol.SyntheticBatch;

/**
 * The synthetic images available to the page: recent batches, and single images from across the run. Not thread-safe.
 */
final class Gallery {

    static final int MAX_COUNT = 24;
    static final int PINNED = 4;

    private final List<Kept> spread = new ArrayList<>();
    private final Deque<Kept> pinned = new ArrayDeque<>();
    private Optional<Kept> latest = Optional.empty();
    private long spacing = 1;

    /** Adds a batch. When more than {@value #MAX_COUNT} images are kept, drops half and halves the sampling rate. */
    void offer(SyntheticBatch batch, long number, Instant at) {
        latest = Optional.of(
                kept(batch, number, at, IntStream.range(0, batch.size()).boxed().toList()));
        if (number % spacing == 0) {
            spread.add(kept(batch, number, at, List.of((int) (number / spacing % batch.size()))));
        }
        while (spread.size() > MAX_COUNT) {
            spacing *= 2;
            spread.removeIf(one -> one.entry().number() % spacing != 0);
        }
    }

    private static Kept kept(SyntheticBatch batch, long number, Instant at, List<Integer> rows) {
        Map<Integer, ScoredImage> images = new HashMap<>();
        rows.forEach(row -> images.put(
                row, new ScoredImage(batch.masks().get(row), batch.images().row(row))));
        return new Kept(new SiteView.Judged(number, batch.generatedBy().step(), at.toEpochMilli(), rows), images);
    }

    /** Returns the latest batch. The last {@value #PINNED} batches returned remain available. */
    Optional<SiteView.Judged> pinLatest() {
        latest.filter(batch -> !pinned.contains(batch)).ifPresent(pinned::addLast);
        if (pinned.size() > PINNED) {
            pinned.removeFirst();
        }
        return latest.map(Kept::entry);
    }

    List<SiteView.Judged> entries() {
        return spread.stream().map(Kept::entry).toList();
    }

    Optional<ScoredImage> image(long number, int row) {
        return Stream.concat(pinned.stream(), spread.stream())
                .filter(one -> one.entry().number() == number && one.images().containsKey(row))
                .map(one -> one.images().get(row))
                .findFirst();
    }

    private record Kept(SiteView.Judged entry, Map<Integer, ScoredImage> images) {}
}
