package org.asyndgan.lab.experiment;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.asyndgan.segmentation.evaluation.TextTable;

/**
 * How one row of the README's table is trained, and what it scored when the table was made.
 *
 * @param folder within the folder of data sets; empty for the demo
 * @param flags further flags of {@code train}
 */
record RecordedResult(String run, String folder, List<String> flags, double ofSyntheticImages, double ofFinalModel) {

    static final List<RecordedResult> ALL = List.of(
            new RecordedResult("demo", "", List.of(), 0.856, 0.881),
            new RecordedResult("hippocampus", "hippocampus_mr", List.of("--seed=2"), 0.814, 0.845),
            new RecordedResult("heart", "heart_mr", List.of(), 0.840, 0.886),
            new RecordedResult("glioma", "brain_lgg", List.of("--label-map=128=0"), 0.768, 0.828),
            new RecordedResult("brats", "brats2018_4ch", List.of(), 0.619, 0.670),
            new RecordedResult("bladders", "bladders", List.of(), 0.315, 0.405));

    /** Async runs differ from each other, so a smaller loss may be chance. */
    private static final double TOLERANCE = 0.03;

    boolean isDemo() {
        return folder.isEmpty();
    }

    /** Returns a sentence for each Dice score that is clearly below the recorded one, or missing. */
    List<String> losses(double synthetic, double finalModel) {
        return Stream.of(
                        loss("the synthetic images", synthetic, ofSyntheticImages),
                        loss("the final model", finalModel, ofFinalModel))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<String> loss(String what, double dice, double recorded) {
        if (Double.isNaN(dice)) {
            return Optional.of("In run " + run + ", the Dice of " + what + " is MISSING.");
        }
        return dice >= recorded - TOLERANCE
                ? Optional.empty()
                : Optional.of("In run " + run + ", the Dice of " + what + " has FALLEN from " + recorded + " to "
                        + TextTable.decimal(dice, 3) + ".");
    }
}
