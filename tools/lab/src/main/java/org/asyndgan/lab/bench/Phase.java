package org.asyndgan.lab.bench;

import java.util.Locale;
import java.util.stream.Stream;

/** The consecutive phases of a {@link TinyRun}. The first two are those of its largest site, which the run waits for. */
enum Phase {
    /** The site trains its denoiser. */
    DENOISER(12),
    /** From the site's first mask to the journal's first record, for which the generator makes the new masks. */
    MASKS(5),
    DRAFT(20),
    REFINER(26),
    /** From the last step until the generator has written the data set and its file. */
    PUBLISHING(13),
    UNET(8),
    /** From the first network that the trainer sends to the sites. */
    ROUNDS(16);

    private final int percent;

    Phase(int percent) {
        this.percent = percent;
    }

    /** This phase's share of a run's kills: one, and a fixed fraction of the others. The shares add up to the total. */
    int shareOf(int total) {
        int others = total - values().length;
        int before = Stream.of(values())
                .takeWhile(phase -> phase != this)
                .mapToInt(phase -> phase.percent)
                .sum();
        return 1 + others * (before + percent) / 100 - others * before / 100;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
