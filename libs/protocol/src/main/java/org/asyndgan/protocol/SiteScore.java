package org.asyndgan.protocol;

import java.util.List;
import java.util.Locale;

/**
 * Two mean Dice scores in [0, 1] on the same real patients of one site.
 *
 * @param dice of the trainer's network
 * @param ownDice of a U-Net from the site's own images, which has not seen these patients
 * @param optimistic whether some of these patients have taught the generator, which favours the trainer's network
 * @param omitted the names of the classes that are left out, because too few of these patients have them
 */
public record SiteScore(double dice, double ownDice, boolean optimistic, List<String> omitted) {

    public SiteScore {
        omitted = List.copyOf(omitted);
        if (!(dice >= 0 && dice <= 1 && ownDice >= 0 && ownDice <= 1)) {
            throw new IllegalArgumentException("The Dice scores " + dice + " and " + ownDice + " must be in [0, 1]");
        }
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "Dice %.2f, against %.2f from own images", dice, ownDice)
                + (optimistic ? " (optimistic)" : "")
                + (omitted.isEmpty() ? "" : ", without " + String.join(", ", omitted));
    }
}
