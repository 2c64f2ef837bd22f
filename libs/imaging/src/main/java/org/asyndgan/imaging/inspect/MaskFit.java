package org.asyndgan.imaging.inspect;

import org.asyndgan.imaging.prepared.LoadedCase;
import org.asyndgan.imaging.scan.Scan;
import org.asyndgan.imaging.volume.StoredAxes;

/**
 * The orientation in which a mask fits its image best.
 *
 * @param turn in the axes of the label's file; {@link Turn#NONE} unless another one is likely
 */
record MaskFit(Turn turn, Evidence evidence) {

    /** A fit cannot exceed 2, so no turn can double this one. */
    private static final double GOOD_FIT = 1;

    static MaskFit of(LoadedCase loaded) {
        Scan scan = loaded.scan();
        var outline = new MaskOutline(loaded.label(), scan.slices(), loaded.ignored());
        if (outline.length() == 0) {
            return new MaskFit(Turn.NONE, Evidence.NO_OUTLINE);
        }
        double own = outline.fit(Turn.NONE, scan);
        if (own >= GOOD_FIT) {
            return new MaskFit(Turn.NONE, Evidence.CERTAIN);
        }
        Turn best = Turn.NONE;
        double other = Double.NEGATIVE_INFINITY;
        for (Turn turn : outline.turns()) {
            double fit = turn.equals(Turn.NONE) ? other : outline.fit(turn, scan);
            if (fit > other) {
                best = turn;
                other = fit;
            }
        }
        Evidence evidence = Evidence.of(Math.max(own, other), Math.max(0, Math.min(own, other)), outline.length());
        return new MaskFit(other > own && evidence != Evidence.WEAK ? best.in(axesOf(loaded)) : Turn.NONE, evidence);
    }

    static StoredAxes axesOf(LoadedCase loaded) {
        return loaded.scan()
                .volume()
                .map(slices -> loaded.isMatchedByIndex()
                        ? StoredAxes.ofImage(loaded.file().image(), slices.plane())
                        : StoredAxes.ofLabel(loaded.file().label(), slices.plane()))
                .orElse(StoredAxes.AS_SHOWN);
    }

    /** How clearly the best orientation beats the others. {@code TurnedMaskRatesTest} measures both error rates. */
    enum Evidence {
        NO_OUTLINE,
        WEAK,
        /** Chance gives this to about one in ten outlines that cannot be seen in their image, so it takes several patients. */
        LIKELY,
        CERTAIN;

        /** A short outline fits some structure by chance, so the margins shrink with the root of its length. */
        static Evidence of(double better, double worse, long length) {
            double gain = better < 2 * worse ? 0 : better - worse;
            double chance = 1 / Math.sqrt((double) length);
            return gain >= 0.3 + 10 * chance ? CERTAIN : gain >= 0.1 + 4 * chance ? LIKELY : WEAK;
        }
    }
}
